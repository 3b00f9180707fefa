#include "tests/unit/contracts/inbox_oracle.h"

#include <algorithm>
#include <array>
#include <vector>

#include "contracts/rights/rights_query.h"
#include "node/reports/subjects/filing.h"
#include "node/reports/subjects/selection.h"
#include "node/reports/tasks.h"
#include "tests/unit/contracts/world.h"

namespace sanquan::contracts::testing {
namespace {

constexpr std::size_t kOracleRowsMax = 100'000;
constexpr std::array<std::uint64_t, 3> kOracleDays{0, 30, 1};

std::set<std::string> task_lines(const reports::Source& source, const reports::Options& options,
                                 std::set<std::string>& kinds) {
    const journal::Tables tables =
        options.party.empty() ? *reports::due(source, options)
                              : reports::tasks(source, options, {.limit = kOracleRowsMax})->tables;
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
    for (const auto& count : tables.back().rows) {
        kinds.insert(count.front().text);
    }
    return lines;
}

}  // namespace

void InboxOracle::follow(const Overlay& state) {
    for (const auto& [key, value] : state.writes()) {
        Filed& filed = filed_[key];
        if (filed.value == value) {
            continue;
        }
        for (const auto& entry : filed.places) {
            entries_.erase(entry.first + key);
        }
        filed = {value, reports::subjects::entries_of(state, key)};
        for (const auto& [place, leads] : filed.places) {
            entries_[place + key] = leads;
        }
    }
}

std::string InboxOracle::difference(const Overlay& state, const Chain& chain, Height height,
                                    TimeMs time) {
    follow(state);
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
        const reports::Options options{.party = party, .within_days = days};
        const auto expected = task_lines(whole, options, kinds_);
        const auto found =
            task_lines(*reports::subjects::narrow(whole, options, read), options, kinds_);
        std::vector<std::string> odd;
        std::ranges::set_symmetric_difference(expected, found, std::back_inserter(odd));
        if (!odd.empty()) {
            return "within " + std::to_string(days) + " days, the list of " +
                   whole.reader.organisation +
                   (expected.contains(odd.front()) ? " lacks " : " wrongly has ") + odd.front();
        }
    }
    return {};
}

}  // namespace sanquan::contracts::testing
