#include "contracts/core/rows.h"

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

}  // namespace

bool policy_applies(const ReadView& view, Height height) {
    // Both profiles have the same default.
    return parameter(view, ChainProfile::kDemo, height, Parameter::kPolicyYunnan).value != 0;
}

wire::RuleIndexRecord load_rule_index(const ReadView& view, std::string_view name) {
    return load<wire::RuleIndexRecord>(view, keys::rule_index(name))
        .value_or(wire::RuleIndexRecord());
}

std::optional<wire::RuleRowVersion> find_row_version(const ReadView& view, Height height,
                                                     std::string_view table, std::string_view key) {
    if (const auto record = peek<wire::RuleRowRecord>(view, keys::rule_row(table, key))) {
        for (int i = record->versions_size() - 1; i >= 0; --i) {
            if (record->versions(i).activation_height() <= height.value) {
                return record->versions(i);
            }
        }
    }
    const RowsByKey& defaults = default_rows(table);
    const auto found = defaults.find(key);
    if (found == defaults.end() || (table == kRequirementTable && !policy_applies(view, height))) {
        return std::nullopt;
    }
    wire::RuleRowVersion version;
    *version.mutable_row() = found->second;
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
    for (const std::string& key : names_in(default_rows(table), load_rule_index(view, table))) {
        if (auto version = find_row_version(view, height, table, key)) {
            rows.push_back(std::move(*version));
        }
    }
    return rows;
}

std::vector<std::string> row_tables(const ReadView& view) {
    const auto names = names_in(default_rows(), load_rule_index(view, kTablesIndex));
    return {names.begin(), names.end()};
}

Verdict require_listed(const ReadView& view, const Context& context, std::string_view table,
                       std::string_view code, std::string_view sector) {
    if ((table == kRegionTable && exists(view, keys::region(code))) ||
        (table == kCurrencyTable && exists(view, keys::currency(code)))) {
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
