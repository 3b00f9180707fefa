// Finds the table of sales in a file, and settles which columns the import uses. Pure.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "client/import/trades/trade_rows.h"
#include "client/support/language.h"

namespace sanquan::imports {

// `choices` are those of --columns. kBadRequest, kTooLong.
Result<SheetTable> find_trade_table(std::vector<Sheet> sheets, const std::string& sheet_name,
                                    const std::vector<std::string>& choices,
                                    const Language& language);

// Turns a guessed date or reference into a mere candidate if some row does not fit it, and claims the columns of units and filters.
void settle_trade_columns(SheetTable& table, const TradeRules& rules, const Language& language);

// The columns that give no field of the sale. Those of --where are among them.
std::vector<std::size_t> other_columns(const SheetTable& table);

}  // namespace sanquan::imports
