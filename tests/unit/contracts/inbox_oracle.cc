#include "tests/unit/contracts/inbox_oracle.h"

#include <algorithm>
#include <array>
#include <vector>

#include "contracts/core/checks.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/organisation_id.h"
#include "ledger/model/state_record.h"
#include "node/reports/record_texts.h"
#include "node/reports/subjects/filing.h"
#include "node/reports/subjects/selection.h"
#include "node/reports/tasks.h"
#include "tests/unit/contracts/world.h"

namespace sanquan::contracts::testing {
namespace {

constexpr std::size_t kOracleRowsMax = 100'000;
constexpr std::array<std::uint64_t, 3> kOracleDays{0, 30, 1};

std::set<std::string> task_lines(const journal::Tables& tables) {
    std::set<std::string> lines;
    for (const journal::Table& table : tables) {
        for (const auto& row : table.rows) {
            std::string line;
            for (const journal::Cell& cell : row) {
                line.append(cell.text).push_back(' ');
            }
            lines.insert(line);
        }
    }
    return lines;
}

std::string odd_task(const journal::Tables& scanned, const journal::Tables& found) {
    const auto expected = task_lines(scanned);
    std::vector<std::string> odd;
    std::ranges::set_symmetric_difference(expected, task_lines(found), std::back_inserter(odd));
    return odd.empty()
               ? ""
               : (expected.contains(odd.front()) ? " lacks " : " wrongly has ") + odd.front();
}

// As at the gateway, a member reads a deal that names it, or whose asset does. Here it reads all other records.
bool member_reads(const ReadView& state, const std::string& member, const Bytes& key) {
    // The lists know the names in a dispute by their form, which the short ids of the tests lack.
    if (key.starts_with("dispute/") && !check_organisation_id(member)) {
        return false;
    }
    const auto has_text = [&](const Bytes& at, const auto& fits) {
        const auto record = decode_record(at, state.get(at).value_or(Bytes()));
        return record && reports::any_text(*record, fits);
    };
    const auto is_member = [&](const std::string& text) { return text == member; };
    const auto concerns = [&](const std::string& text) {
        return is_member(text) ||
               (text.size() == kAssetCodeBytes && has_text("asset/" + text, is_member));
    };
    const bool is_deal = key.starts_with("order/") || key.starts_with("grant/") ||
                         key.starts_with("meter/") || key.starts_with("dispute/");
    return !is_deal || has_text(key, concerns);
}

}  // namespace

void InboxOracle::file(const Overlay& state, const Chain& chain, const Bytes& key) {
    reports::subjects::Entries& places = filed_[key].places;
    for (const auto& entry : places) {
        entries_.erase(entry.first + key);
    }
    places = reports::subjects::entries_of(state, chain, key);
    for (const auto& [place, leads] : places) {
        entries_[place + key] = leads;
    }
}

void InboxOracle::follow(const Overlay& state, const Chain& chain) {
    for (const auto& [key, value] : state.writes()) {
        Filed& filed = filed_[key];
        if (filed.value == value) {
            continue;
        }
        filed.value = value;
        file(state, chain, key);
        for (const ByteView prefix : reports::subjects::kDatasetParts) {
            if (key.starts_with(prefix)) {
                file(state, chain, "dataset/" + key.substr(prefix.size()));
            }
        }
        for (auto& [party, tasks] : kept_) {
            tasks.note_write(key);
        }
    }
}

std::string InboxOracle::compare(const reports::Source& whole, const reports::Options& options,
                                 const reports::subjects::ReadEntries& read) {
    const reports::TaskQuery all{.limit = kOracleRowsMax};
    const auto ask = [&](const reports::Source& source) {
        return options.party.empty() ? *reports::due(source, options)
                                     : reports::tasks(source, options, all)->tables;
    };
    const journal::Tables expected = ask(whole);
    for (const auto& count : expected.back().rows) {
        kinds_.insert(count.front().text);
    }
    std::string odd = odd_task(expected, ask(*reports::subjects::narrow(whole, options, read)));
    if (!odd.empty() || options.party.empty()) {
        return odd;
    }
    // A new horizon drops the kept assets, so one of the two stays with its horizon.
    for (const std::string& days :
         {std::string(), std::to_string(options.within_days.value_or(0))}) {
        reports::subjects::KeptTasks& kept = kept_[options.party + ' ' + days];
        SANQUAN_ASSERT(kept.update(whole, options, read).has_value());
        if (kept.size() == 0 && !kept.covers_any() &&
            !holds_role(whole.state, whole.context, options.party, wire::EXCHANGE)) {
            continue;
        }
        const auto rest = *reports::subjects::narrow(whole, options, read, &kept);
        odd = odd_task(expected, reports::tasks(rest, options, all, &kept)->tables);
        if (!odd.empty()) {
            return ", with kept tasks," + odd;
        }
    }
    return {};
}

std::string InboxOracle::difference(const Overlay& state, const Chain& chain, Height height,
                                    TimeMs time) {
    follow(state, chain);
    const auto read = [&](const Bytes& prefix, const Bytes& after, std::size_t limit) {
        reports::subjects::Entries page;
        for (auto at = entries_.upper_bound(std::max(prefix, after));
             at != entries_.end() && at->first.starts_with(prefix) && page.size() < limit; ++at) {
            page.insert(*at);
        }
        return Result<reports::subjects::Entries>(std::move(page));
    };
    const auto scan = [&](ByteView prefix, const reports::RecordVisitor& visit) {
        for (auto at = filed_.lower_bound(Bytes(prefix));
             at != filed_.end() && at->first.starts_with(prefix); ++at) {
            if (const auto value = state.get(at->first)) {
                visit(at->first, *value);
            }
        }
        return Status();
    };
    std::vector<std::string> parties{""};
    for (const auto& record : scan_of(state)("organisation/", "", kOracleRowsMax)) {
        parties.emplace_back(split_key(record.first).id);
    }
    const auto block = block_on(state, chain, height, time);
    const Context now = question_context(block);
    const journal::RowList rows(std::vector<journal::Row>{});
    const auto may = [](const std::string&) { return true; };
    const std::uint64_t days = kOracleDays.at(calls_++ % kOracleDays.size());
    for (const std::string& party : parties) {
        const reports::Source whole{
            state, scan,      now,
            rows,  Height{1}, {party.empty() ? "READER" : party, true, true, may, may}};
        if (const auto odd = compare(whole, {.party = party, .within_days = days}, read);
            !odd.empty()) {
            return "within " + std::to_string(days) + " days, the list of " +
                   whole.reader.organisation + odd;
        }
    }
    const std::string& member = parties.at(1 + ((calls_ + height.value) % (parties.size() - 1)));
    const auto reads = [&](const Bytes& key) { return member_reads(state, member, key); };
    const auto odd =
        compare({state, scan, now, rows, Height{1}, {member, false, false, may, reads}},
                {.within_days = days}, read);
    return odd.empty() ? odd
                       : "within " + std::to_string(days) + " days, the report for " + member + odd;
}

}  // namespace sanquan::contracts::testing
