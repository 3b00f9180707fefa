#include "node/reports/agenda.h"

#include <algorithm>
#include <iterator>
#include <string_view>

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/crypto/digest.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/state_keys.h"
#include "node/reports/tasks.h"

namespace sanquan::reports {
namespace {

constexpr std::uint64_t kItemsShown = 1'000;
constexpr std::size_t kItemIdDigits = 24;

struct Wording {
    const char* word;
    const char* name_zh;
    std::string_view english;
    std::string_view chinese;
    std::string_view command;
};

constexpr Wording kWordings[] = {
#define SANQUAN_DUTY(Name, word, name_zh, english, chinese, command, ...) \
    {word, name_zh, english, chinese, command},
#include "node/reports/duties.def"
#undef SANQUAN_DUTY
};

const Wording& wording_of(Duty duty) { return kWordings[static_cast<std::size_t>(duty)]; }

std::string fill_in(std::string_view pattern, const Item& item, bool chinese = false) {
    std::string text;
    for (auto at = pattern.find('%'); at != std::string_view::npos; at = pattern.find('%')) {
        const char field = pattern[at + 1];
        text.append(pattern.substr(0, at));
        if (field == 't') {
            text.append(chinese && !item.title.zh.empty() ? item.title.zh : item.title.text);
        } else {
            text.append(field == 's' ? item.subject : (field == 'a' ? item.asset : item.detail));
        }
        pattern.remove_prefix(at + 2);
    }
    return text.append(pattern);
}

// The id stays while the item waits. A new price or deadline makes a new item.
std::string item_id(Duty duty, const std::string& party, const Item& item) {
    const Bytes facts = keys::join({wording_of(duty).word, party, item.subject, item.detail,
                                    std::to_string(item.deadline_ms), item.price.amount()});
    return hash(HashAlgorithm::kSha256, {facts}).hex().substr(0, kItemIdDigits);
}

bool has_word(std::string_view text, std::string_view word) {
    const auto small = [](char letter) {
        return letter >= 'A' && letter <= 'Z' ? letter - 'A' + 'a' : letter;
    };
    return !std::ranges::search(text, word, {}, small, small).empty();
}

// Every member may read a catalogue entry, so a search in it reveals nothing.
std::string searched_text(const ReadView& state, const Item& item) {
    const auto entry = contracts::load<wire::DatasetRecord>(state, keys::dataset(item.asset))
                           .value_or(wire::DatasetRecord());
    const wire::Dataset& dataset = entry.dataset();
    std::string text;
    for (const std::string* part :
         {&item.subject, &item.asset, &item.title.text, &item.title.zh, &item.about.text,
          &item.about.zh, &dataset.title().en(), &dataset.title().zh(), &dataset.publisher()}) {
        text.append(*part).push_back(' ');
    }
    return text;
}

}  // namespace

bool is_task_kind(std::string_view word) {
    return std::ranges::any_of(kWordings, [&](const Wording& one) { return one.word == word; });
}

TaskPlace task_place(Duty duty, const std::string& party, const Item& item, bool latest_first) {
    const std::uint64_t rank = item.deadline_ms == 0 ? UINT64_MAX : item.deadline_ms;
    return {latest_first ? UINT64_MAX - rank : rank, item_id(duty, party, item)};
}

Agenda::Agenda(const Source& from, const Options& options, const TaskQuery* query)
    : source(from),
      state(from.state),
      now_ms(from.context.time.value),
      governance(contracts::load_existing<wire::GovernanceRecord>(state, keys::governance())),
      query_(query),
      party_(options.party),
      horizon_ms_(task_horizon_ms(now_ms, options.within_days)),
      // One row more than a page shows whether another page follows.
      rows_max_(query == nullptr ? options.top.value_or(kItemsShown) : query->limit + 1) {}

bool Agenda::is_near_or_past(std::uint64_t end_ms) const {
    if (note_moment && end_ms > horizon_ms_) {
        note_moment(now_ms + (end_ms - horizon_ms_));
    }
    return end_ms <= horizon_ms_;
}

bool Agenda::is_news(std::uint64_t since_ms) const { return shortfall(since_ms, now_ms) < kNewsMs; }

bool Agenda::fits(const Item& item) const {
    if (query_ == nullptr) {
        return true;
    }
    if ((query_->only_late && !is_late(item)) ||
        (!query_->sector.empty() &&
         (item.asset.empty() || sector_of(item.asset) != query_->sector))) {
        return false;
    }
    const std::string text = query_->words.empty() ? "" : searched_text(state, item);
    return std::ranges::all_of(query_->words,
                               [&](const std::string& word) { return has_word(text, word); });
}

void Agenda::add(Duty duty, const std::string& party, const Item& item) {
    if (!asks_about(party)) {
        return;
    }
    if (divert) {
        divert(duty, item);
    } else if (may_show(item)) {
        add_readable(duty, party, item);
    }
}

void Agenda::count(Duty duty, std::uint64_t items, bool are_late) {
    if (items > 0) {
        TaskGroup& group = groups_[duty];
        group.items += items;
        group.late += are_late ? items : 0;
    }
}

void Agenda::add_readable(Duty duty, const std::string& party, const Item& item) {
    if (!fits(item)) {
        return;
    }
    count(duty, 1, is_late(item));
    const Wording& wording = wording_of(duty);
    const std::string& currency = item.price.currency();
    TaskGroup& group = groups_[duty];
    const TaskPlace place =
        task_place(duty, party, item, query_ != nullptr && query_->latest_first);
    if (query_ != nullptr &&
        (place <= query_->after || !(query_->kind.empty() || query_->kind == wording.word))) {
        return;
    }
    if (group.earliest.size() == rows_max_ &&
        group.earliest.upper_bound(place) == group.earliest.end()) {
        return;
    }
    group.earliest[place] = {
        place.second,
        party,
        Cell(wording.word, wording.name_zh),
        item.subject,
        item.asset,
        TimeMs{item.deadline_ms},
        yes_or_no(is_late(item)),
        currency,
        currency.empty() ? Cell() : Cell(contracts::amount_of(item.price)),
        Cell(fill_in(wording.english, item), fill_in(wording.chinese, item, true)),
        item.command.empty() ? fill_in(wording.command, item) : item.command,
        item.about};
    if (query_ != nullptr) {
        group.earliest[place].push_back(item.title);
    }
    if (group.earliest.size() > rows_max_) {
        group.earliest.erase(std::prev(group.earliest.end()));
    }
}

std::optional<TaskPlace> Agenda::cut_page() {
    std::set<TaskPlace> places;
    for (const auto& [duty, group] : groups_) {
        for (const auto& row : group.earliest) {
            places.insert(row.first);
        }
    }
    if (query_ == nullptr || places.size() <= query_->limit) {
        return std::nullopt;
    }
    TaskPlace last = *std::next(places.begin(), static_cast<std::ptrdiff_t>(query_->limit) - 1);
    for (auto& [duty, group] : groups_) {
        group.earliest.erase(group.earliest.upper_bound(last), group.earliest.end());
    }
    return last;
}

Tables Agenda::tables(std::string name, std::string zh) const {
    Table counts{"counts",
                 "分类统计",
                 {{"kind", "类别"},
                  {"items", "事项数", kNumber},
                  {"late", "已逾期", kNumber},
                  {"shown", "已列出", kNumber}}};
    Rows rows;
    for (const auto& [duty, group] : groups_) {
        const Wording& wording = wording_of(duty);
        counts.rows.push_back(
            {Cell(wording.word, wording.name_zh), group.items, group.late, group.earliest.size()});
        rows.insert(group.earliest.begin(), group.earliest.end());
    }
    Table items{std::move(name),
                std::move(zh),
                {{"id", "编号"},
                 {"party", "办理方", kParty},
                 {"kind", "类别"},
                 {"subject", "对象"},
                 {"asset", "资产"},
                 {"deadline", "期限", kTime},
                 {"late", "已逾期"},
                 {"currency", "币种"},
                 {"amount", "金额", kMoney},
                 {"sentence", "事项"},
                 {"command", "命令"},
                 {"about", "内容", kText, /*is_field_only=*/true}}};
    if (query_ != nullptr) {
        items.columns.push_back({"title", "名称", kText, /*is_field_only=*/true});
    }
    for (auto& row : rows) {
        items.rows.push_back(std::move(row.second));
    }
    return {std::move(items), std::move(counts)};
}

contracts::Context Agenda::as(const std::string& party) const {
    const contracts::Context& now = source.context;
    return {now.chain, now.height, now.time, now.transaction, 0, party, now.signers, now.rules};
}

const std::set<std::string>& Agenda::authorities_of(const std::string& sector) {
    const auto [entry, is_new] = authorities_.try_emplace(sector);
    if (is_new) {
        const auto record = contracts::load<wire::SectorRecord>(state, keys::sector(sector));
        for (const std::string& party : {record ? record->lead() : std::string(), party_}) {
            if (holds_role(state, source.context, party, wire::SECTOR_AUTHORITY, sector)) {
                entry->second.insert(party);
            }
        }
    }
    return entry->second;
}

Result<std::set<std::string>> Agenda::holders_of(wire::Role role) const {
    std::set<std::string> holders;
    const auto consider = [&](const std::string& party) {
        if (holds_role(state, source.context, party, role)) {
            holders.insert(party);
        }
    };
    if (party_.empty()) {
        SANQUAN_TRY(source.each<wire::OrganisationRecord>(
            "organisation/", [&](const std::string& id, const auto&) { consider(id); }));
    } else {
        consider(party_);
    }
    return holders;
}

}  // namespace sanquan::reports
