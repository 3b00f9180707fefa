#include "contracts/core/rows.h"

#include <algorithm>
#include <set>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "ledger/model/policy_keys.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

template <typename Defaults>
std::set<std::string> names_in(const Defaults& defaults, const wire::RuleIndexRecord& index) {
    std::set<std::string> names(index.keys().begin(), index.keys().end());
    for (const auto& entry : defaults) {
        names.insert(entry.first);
    }
    return names;
}

// A vote can only tune a default form. The tuning carries over to the form that a later rules version puts in its place.
void carry_tuning_over(const wire::Form& replacement, wire::Form& enacted) {
    wire::Form form = replacement;
    if (const std::uint64_t term = enacted.term_ms_max(); term != 0) {
        form.set_term_ms_max(form.term_ms_max() == 0 ? term : std::min(term, form.term_ms_max()));
    }
    if (form.has_answer() && enacted.has_answer()) {
        form.mutable_answer()->set_within_periods(enacted.answer().within_periods());
    }
    enacted = std::move(form);
}

// Whether a version up to `rules` has put another default in the place of this form of the first rows.
bool is_replaced(const std::string& form, RulesVersion rules) {
    return encode(default_rows(rules, kFormTable).at(form)) !=
           encode(default_rows(kFirstRowRules, kFormTable).at(form));
}

wire::RuleRowVersion as_enacted(wire::RuleRowVersion version, const ReadView& view, Height height) {
    const wire::RuleRow& row = version.row();
    if (row.table() == kFormTable && default_changes(kFormTable, row.key()) &&
        default_rows(kFirstRowRules, kFormTable).contains(row.key()) &&
        is_replaced(row.key(), rules_at(view, height))) {
        carry_tuning_over(find_default(view, height, kFormTable, row.key())->form(),
                          *version.mutable_row()->mutable_form());
    }
    return version;
}

}  // namespace

const wire::RuleRow* find_default(const ReadView& view, Height height, std::string_view table,
                                  std::string_view key) {
    // Most defaults are the same in all versions, which saves reading the version.
    const RowsByKey& defaults =
        default_rows(default_changes(table, key) ? rules_at(view, height) : kFirstRowRules, table);
    const auto found = defaults.find(key);
    return found == defaults.end() ? nullptr : &found->second;
}

bool has_same_shape(const wire::Form& original, wire::Form form) {
    form.set_term_ms_max(original.term_ms_max());
    if (form.has_answer()) {
        form.mutable_answer()->set_within_periods(original.answer().within_periods());
    }
    return encode(form) == encode(original);
}

bool is_own_form(const ReadView& view, Height height, std::string_view name) {
    if (default_rows(kFirstRowRules, kFormTable).contains(name)) {
        return false;
    }
    const auto record = peek<tables::Rule>(view, kFormTable, name);
    if (!record) {
        return false;
    }
    const wire::RuleRow* original = find_default(view, height, kFormTable, name);
    return original == nullptr ||
           std::ranges::any_of(record->versions(), [&](const wire::RuleRowVersion& version) {
               return version.row().retired() ||
                      !has_same_shape(original->form(), version.row().form());
           });
}

bool policy_applies(const ReadView& view, Height height) {
    // Both profiles have the same default.
    return parameter(view, ChainProfile::kDemo, height, Parameter::kPolicyYunnan).value != 0;
}

bool evidence_applies(const ReadView& view, Height height) {
    return policy_applies(view, height) &&
           parameter(view, ChainProfile::kDemo, height, Parameter::kPolicyEvidence).value != 0;
}

bool is_switched_on(const ReadView& view, Height height, std::string_view requirement) {
    return requirement != "sale-valuation" || evidence_applies(view, height);
}

wire::RuleIndexRecord load_rule_index(const ReadView& view, std::string_view name) {
    return load<wire::RuleIndexRecord>(view, keys::rule_index(name))
        .value_or(wire::RuleIndexRecord());
}

std::optional<wire::RuleRowVersion> find_row_version(const ReadView& view, Height height,
                                                     std::string_view table, std::string_view key) {
    if (const auto record = peek<tables::Rule>(view, table, key)) {
        for (int i = record->versions_size() - 1; i >= 0; --i) {
            if (record->versions(i).activation_height() <= height.value) {
                return as_enacted(record->versions(i), view, height);
            }
        }
    }
    const wire::RuleRow* found = find_default(view, height, table, key);
    if (found == nullptr || (table == kRequirementTable && !(policy_applies(view, height) &&
                                                             is_switched_on(view, height, key)))) {
        return std::nullopt;
    }
    wire::RuleRowVersion version;
    *version.mutable_row() = *found;
    return version;
}

std::optional<wire::RuleRow> find_row(const ReadView& view, Height height, std::string_view table,
                                      std::string_view key) {
    auto version = find_row_version(view, height, table, key);
    if (!version || version->row().retired()) {
        return std::nullopt;
    }
    return std::move(*version->mutable_row());
}

std::vector<wire::RuleRowVersion> rows_of(const ReadView& view, Height height,
                                          std::string_view table) {
    std::vector<wire::RuleRowVersion> rows;
    const RowsByKey& defaults = default_rows(rules_at(view, height), table);
    for (const std::string& key : names_in(defaults, load_rule_index(view, table))) {
        if (auto version = find_row_version(view, height, table, key)) {
            rows.push_back(std::move(*version));
        }
    }
    return rows;
}

std::vector<std::string> row_tables(const ReadView& view, Height height) {
    const auto names =
        names_in(default_rows(rules_at(view, height)), load_rule_index(view, kTablesIndex));
    return {names.begin(), names.end()};
}

Verdict require_listed(const ReadView& view, const Context& context, std::string_view table,
                       std::string_view code, std::string_view sector) {
    if ((table == kRegionTable && exists<tables::Region>(view, code)) ||
        (table == kCurrencyTable && exists<tables::Currency>(view, code))) {
        return kPass;
    }
    const auto row = find_row(view, context.height, table, code);
    if (row && (row->sector().empty() || row->sector() == sector)) {
        return kPass;
    }
    return refuse(Code::kCodeNotListed, {fact("list", table), fact("value", code)},
                  {fact("command", std::string("sanquan code-lists show ").append(table))});
}

}  // namespace sanquan::contracts
