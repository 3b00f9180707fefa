// Reads rule rows, which are the part of the policy that proposals can change: code lists, forms
// and requirements (docs/reference/forms.md). Like a parameter, a row has versions, and each
// version applies from its activation height.
//
// Version 0 of a row is its default. Defaults are compiled into the program, and each rules version
// has its own set. The state holds only the rows that proposals have enacted, and such a row
// overrides the default with the same key.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/core/contract.h"
#include "contracts/core/versions.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::contracts {

inline constexpr std::string_view kFormTable = "form";
inline constexpr std::string_view kRequirementTable = "requirement";
inline constexpr std::string_view kPurposeTable = "purpose";  // those that need an ethics review
inline constexpr std::string_view kRegionTable = "region";
inline constexpr std::string_view kCurrencyTable = "currency";
inline constexpr std::string_view kThresholdTable = "price-threshold";
// The index of the tables that proposals have touched. No table can have this name.
inline constexpr std::string_view kTablesIndex = "all.tables";

using RowsByKey = std::map<std::string, wire::RuleRow, std::less<>>;
using RowsByTable = std::map<std::string, RowsByKey, std::less<>>;

// The first rules version with rows. A key that has a default there has one in every later version.
inline constexpr RulesVersion kFirstRowRules = 2;

// The rows of lists.def, forms.def and requirements.def, and from version 3 on those of rows/*_3.def.
const RowsByTable& default_rows(RulesVersion rules);
const RowsByKey& default_rows(RulesVersion rules, std::string_view table);
// Whether a later rules version adds, replaces or retires this default.
bool default_changes(std::string_view table, std::string_view key);
// The default at that height, whatever proposals have enacted, or nullptr.
const wire::RuleRow* find_default(const ReadView& view, Height height, std::string_view table,
                                  std::string_view key);

// Whether `form` differs from `original` only in its term and its answer period.
bool has_same_shape(const wire::Form& original, wire::Form form);
// Whether the network enacted a form of this name before a rules version brought a default with it. A rule that relies
// on the signers or fields of the default must then leave the statements on that form alone.
bool is_own_form(const ReadView& view, Height height, std::string_view name);

// Whether the default requirements apply.
bool policy_applies(const ReadView& view, Height height);
// Whether the parameter policy.evidence switches on the further duties. They have their own switch
// because programs written for the first policy set would not meet them.
bool evidence_applies(const ReadView& view, Height height);
// Whether this default requirement applies, given that the policy set does.
bool is_switched_on(const ReadView& view, Height height, std::string_view requirement);

// The version in force, even if it retires the row.
std::optional<wire::RuleRowVersion> find_row_version(const ReadView& view, Height height,
                                                     std::string_view table, std::string_view key);
// The row in force, unless it is retired.
std::optional<wire::RuleRow> find_row(const ReadView& view, Height height, std::string_view table,
                                      std::string_view key);
// Every version in force, ascending by key. Regions and currencies of genesis are not rows.
std::vector<wire::RuleRowVersion> rows_of(const ReadView& view, Height height,
                                          std::string_view table);
// The names of all tables, ascending.
std::vector<std::string> row_tables(const ReadView& view, Height height);

wire::RuleIndexRecord load_rule_index(const ReadView& view, std::string_view name);

// The code is in force for all sectors or for this one: kCodeNotListed.
Verdict require_listed(const ReadView& view, const Context& context, std::string_view table,
                       std::string_view code, std::string_view sector = {});

}  // namespace sanquan::contracts
