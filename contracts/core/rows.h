// Rule rows: code lists, forms and requirements, versioned by activation height like parameters (docs/FORMS.md).
//
// The defaults are version 0. They are part of the program, and the state holds only what proposals have enacted.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::contracts {

inline constexpr std::string_view kFormTable = "form";
inline constexpr std::string_view kRequirementTable = "requirement";
inline constexpr std::string_view kPurposeTable = "purpose";  // those that need an ethics review
inline constexpr std::string_view kRegionTable = "region";
inline constexpr std::string_view kCurrencyTable = "currency";
// The index of the tables that proposals have touched. No table can have this name.
inline constexpr std::string_view kTablesIndex = "all.tables";

using RowsByKey = std::map<std::string, wire::RuleRow, std::less<>>;
using RowsByTable = std::map<std::string, RowsByKey, std::less<>>;

// The rows of lists.def, forms.def and requirements.def.
const RowsByTable& default_rows();
const RowsByKey& default_rows(std::string_view table);

// Whether the default requirements apply.
bool policy_applies(const ReadView& view, Height height);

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
std::vector<std::string> row_tables(const ReadView& view);

wire::RuleIndexRecord load_rule_index(const ReadView& view, std::string_view name);

// The code is in force for all sectors or for this one: kCodeNotListed.
Verdict require_listed(const ReadView& view, const Context& context, std::string_view table,
                       std::string_view code, std::string_view sector = {});

}  // namespace sanquan::contracts
