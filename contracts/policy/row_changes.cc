#include "contracts/policy/row_changes.h"

#include <algorithm>
#include <map>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/periods.h"
#include "contracts/core/records.h"
#include "contracts/core/rows.h"
#include "contracts/core/rules.h"
#include "contracts/policy/row_validity.h"
#include "contracts/policy/rule_book.h"
#include "contracts/policy/vocabulary.h"
#include "ledger/model/day_span.h"
#include "ledger/model/policy_keys.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: each index and each row's record stays below the largest state value.
constexpr int kIndexKeysMax = 900;
constexpr int kRowVersionsMax = 5;
// BOUND: besides its defaults, a hook has this many rows for each sector and as many for all sectors together.
constexpr std::size_t kHookRowsPerSectorMax = 8;
constexpr std::size_t kHookRowsMax = 192;

wire::RuleRowRecord load_row_record(const ReadView& view, std::string_view table,
                                    std::string_view key) {
    return load<wire::RuleRowRecord>(view, keys::rule_row(table, key))
        .value_or(wire::RuleRowRecord());
}

// The newest version, even if it is pending, retired, or a default that does not apply yet.
std::optional<wire::RuleRow> latest_row(const ReadView& view, Height height,
                                        const wire::RuleRow& row) {
    const auto record = load_row_record(view, row.table(), row.key());
    if (!record.versions().empty()) {
        return record.versions().rbegin()->row();
    }
    const wire::RuleRow* found = find_default(view, height, row.table(), row.key());
    return found == nullptr ? std::nullopt : std::optional(*found);
}

// Regions and currencies put no duty on anybody and never change, so they need no delay.
bool is_permanent(const wire::RuleRow& row) {
    return row.table() == kRegionTable || row.table() == kCurrencyTable;
}

wire::RuleRowRecord record_after(const wire::SetRuleRow& change, const ReadView& view,
                                 const Context& context) {
    const wire::RuleRow& row = change.row();
    const std::uint64_t now = context.height.value;
    const std::uint64_t delay = parameter(view, context, Parameter::kActivationDelayBlocks);
    const std::uint64_t begins = is_permanent(row) || is_calendar_list(row.table())
                                     ? now
                                     : std::max(change.activation_height(), now + delay);
    const wire::RuleRowRecord before = load_row_record(view, row.table(), row.key());
    wire::RuleRowRecord after;
    std::uint64_t latest = 0;
    for (const wire::RuleRowVersion& version : before.versions()) {
        latest = version.version();
        if (version.activation_height() <= now) {
            after.clear_versions();
        }
        if (version.activation_height() < begins) {
            *after.add_versions() = version;
        }
    }
    wire::RuleRowVersion& added = *after.add_versions();
    // A retired row keeps its content, which old records still refer to.
    *added.mutable_row() =
        row.retired() ? latest_row(view, context.height, row).value_or(row) : row;
    added.mutable_row()->set_retired(row.retired());
    added.set_version(latest + 1);
    added.set_activation_height(begins);
    return after;
}

// Contracts rely on who signs a default form and on what it holds.
bool only_tunes(const wire::Form& original, const wire::Form& form) {
    const bool longer = original.term_ms_max() != 0 &&
                        (form.term_ms_max() == 0 || form.term_ms_max() > original.term_ms_max());
    return !longer && has_same_shape(original, form);
}

Verdict check_built_in(const wire::RuleRow& row, const ReadView& view, Height height) {
    const wire::RuleRow* original = find_default(view, height, row.table(), row.key());
    if (original == nullptr && row.table() == "stand-in") {
        return row_malformed("key", "a new stand-in would allow what the rules refuse");
    }
    if (original == nullptr ||
        (row.table() == kFormTable && is_own_form(view, height, row.key()))) {
        return row.form().review() == wire::REVIEW_KIND_UNSPECIFIED
                   ? kPass
                   : row_malformed("review", "only default forms stand for reviews");
    }
    // docs/start/guarantees.md promises the other stand-ins. A network may do without those that the policy set adds.
    const bool is_optional = row.table() == "stand-in" &&
                             policy::has_word("secrecy-review security-review listing-check",
                                              row.key().substr(0, row.key().find('.')));
    if (row.retired() && !is_optional && policy::has_word("form purpose stand-in", row.table())) {
        return row_malformed("retired",
                             "default forms, ethics purposes and this stand-in cannot be retired");
    }
    if (row.table() == kFormTable && !only_tunes(original->form(), row.form())) {
        return row_malformed("form",
                             "a default form can only get a shorter term or another answer period");
    }
    return kPass;
}

Verdict check_succession(const wire::RuleRow& row, const ReadView& view, Height height) {
    if (is_permanent(row) && (exists(view, keys::join({row.table(), row.key()})) ||
                              find_default(view, height, row.table(), row.key()) != nullptr)) {
        return row_malformed("key", "it exists already, and regions and currencies never change");
    }
    const auto latest = latest_row(view, height, row);
    if (!latest) {
        return row.retired() ? row_malformed("key", "there is no such row to retire") : kPass;
    }
    // SECURITY: otherwise one sector's authority could propose to take over a row of another sector, or of all.
    if (latest->sector() != row.sector() && !(row.retired() && row.sector().empty())) {
        return row_malformed("sector", "a row keeps its sector; choose another name");
    }
    if (!row.retired() && (latest->requirement().gate() != row.requirement().gate() ||
                           latest->form().key_field() != row.form().key_field())) {
        return row_malformed(
            "key", "a requirement keeps its gates, and a form its key field; choose another name");
    }
    return kPass;
}

// SECURITY: only days to come can change, and at once, so a deadline that has passed stays passed.
Verdict check_calendar_change(const wire::SetRuleRow& change, TimeMs now) {
    const auto span = parse_day_span(change.row().key());
    if (!span) {
        return row_malformed("key", kDaySpanShape);
    }
    if (span->first <= calendar_day(now)) {
        return row_malformed("key", "only days after today can change");
    }
    if (!change.row().sector().empty()) {
        return row_malformed("sector", "leave it out: all sectors share one calendar");
    }
    return change.activation_height() == 0
               ? kPass
               : row_malformed("activation_height",
                               "leave it out: the deciding vote changes the calendar at once");
}

// The other proposed requirements of a hook that apply now or will: key to sector.
std::map<std::string, std::string> hook_neighbours(const wire::RuleRow& row, std::string_view hook,
                                                   const ReadView& view, Height height) {
    std::map<std::string, std::string> sectors;
    const auto index = load_rule_index(view, policy::hook_index(hook));
    for (const std::string& key : index.keys()) {
        const auto record = load_row_record(view, kRequirementTable, key);
        const wire::RuleRowVersion& last = *record.versions().rbegin();
        const bool gone = last.row().retired() && last.activation_height() <= height.value;
        if (!gone && key != row.key() &&
            find_default(view, height, kRequirementTable, key) == nullptr) {
            sectors[key] = last.row().sector();
        }
    }
    return sectors;
}

Verdict check_hook_room(const wire::RuleRow& row, std::string_view hook, const ReadView& view,
                        Height height) {
    const auto others = hook_neighbours(row, hook, view, height);
    const auto alike = static_cast<std::size_t>(std::ranges::count_if(
        others, [&](const auto& other) { return other.second == row.sector(); }));
    if (alike < kHookRowsPerSectorMax && others.size() < kHookRowsMax) {
        return kPass;
    }
    return refuse(
        Code::kRowsFull, {fact("gate", hook)},
        {fact("at_most", std::uint64_t{alike < kHookRowsPerSectorMax ? kHookRowsMax
                                                                     : kHookRowsPerSectorMax})});
}

wire::RuleIndexRecord index_with(const ReadView& view, std::string_view name,
                                 const std::string& key) {
    wire::RuleIndexRecord index = load_rule_index(view, name);
    if (!std::binary_search(index.keys().begin(), index.keys().end(), key)) {
        insert_ascending(*index.mutable_keys(), key);
    }
    return index;
}

// Retired rows give up their place, except those that hide a default.
void enter_at_hook(const wire::RuleRow& row, std::string_view hook, Height height,
                   Overlay& overlay) {
    const std::string name = policy::hook_index(hook);
    const auto others = hook_neighbours(row, hook, overlay, height);
    const wire::RuleIndexRecord all = index_with(overlay, name, row.key());
    wire::RuleIndexRecord kept;
    for (const std::string& key : all.keys()) {
        if (key == row.key() || others.contains(key) ||
            find_default(overlay, height, kRequirementTable, key) != nullptr) {
            kept.add_keys(key);
        }
    }
    store(overlay, keys::rule_index(name), kept);
}

}  // namespace

bool proposes_for_own_sector(const wire::SetRuleRow& change, const ReadView& view,
                             const Context& context) {
    const std::string& sector = change.row().sector();
    return !sector.empty() &&
           holds_role(view, context, context.sender, wire::SECTOR_AUTHORITY, sector);
}

Verdict check_row_change(const wire::SetRuleRow& change, const ReadView& view,
                         const Context& context) {
    const wire::RuleRow& row = change.row();
    SANQUAN_TRY_PASS(check_row(row, view, context.height));
    SANQUAN_TRY_PASS(check_built_in(row, view, context.height));
    SANQUAN_TRY_PASS(check_succession(row, view, context.height));
    if (is_calendar_list(row.table())) {
        SANQUAN_TRY_PASS(check_calendar_change(change, context.time));
    }
    if (is_permanent(row) && change.activation_height() != 0) {
        return row_malformed("activation_height",
                             "leave it out: the deciding vote adds a region or currency at once");
    }
    const wire::RuleRowRecord after = record_after(change, view, context);
    if (after.versions_size() > kRowVersionsMax) {
        return refuse(Code::kTooManyPending, {fact("name", row.key())});
    }
    if (row.table() == kFormTable) {
        const Height begins{after.versions().rbegin()->activation_height()};
        SANQUAN_TRY_PASS(check_form_still_serves(row, begins, view));
    }
    if (index_with(view, row.table(), row.key()).keys_size() > kIndexKeysMax ||
        index_with(view, kTablesIndex, row.table()).keys_size() > kIndexKeysMax) {
        return refuse(Code::kRowsFull, {fact("list", row.table())},
                      {fact("at_most", std::uint64_t{kIndexKeysMax})});
    }
    if (find_default(view, context.height, row.table(), row.key()) == nullptr) {
        const wire::RuleRow& stored = after.versions().rbegin()->row();
        for (const std::string_view hook : policy::words_of(stored.requirement().gate())) {
            SANQUAN_TRY_PASS(check_hook_room(stored, hook, view, context.height));
        }
    }
    return kPass;
}

std::vector<Fact> enact_row_change(const wire::SetRuleRow& change, const Context& context,
                                   Overlay& overlay) {
    const wire::RuleRowRecord record = record_after(change, overlay, context);
    const wire::RuleRowVersion& added = *record.versions().rbegin();
    const wire::RuleRow& row = added.row();
    store(overlay, keys::rule_row(row.table(), row.key()), record);
    store(overlay, keys::rule_index(row.table()), index_with(overlay, row.table(), row.key()));
    store(overlay, keys::rule_index(kTablesIndex), index_with(overlay, kTablesIndex, row.table()));
    for (const std::string_view hook : policy::words_of(row.requirement().gate())) {
        enter_at_hook(row, hook, context.height, overlay);
    }
    if (row.table() == kRegionTable) {
        wire::RegionRecord region;
        region.set_level(row.key().size() == 2 ? "country" : "region");
        region.set_name_zh(row.title().zh());
        store(overlay, keys::region(row.key()), region);
    } else if (row.table() == kCurrencyTable) {
        wire::CurrencyRecord currency;
        currency.set_exponent(row.exponent());
        currency.set_name(row.title().en().empty() ? row.key() : row.title().en());
        store(overlay, keys::currency(row.key()), currency);
    }
    return {fact("version", added.version()), fact("activation_height", added.activation_height())};
}

}  // namespace sanquan::contracts
