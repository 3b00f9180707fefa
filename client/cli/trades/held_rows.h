// Holds back the rows that are booked only with the user's consent.
#pragma once

#include <string>
#include <vector>

#include "client/cli/shell/command.h"
#include "client/cli/trades/trade_rows.h"

namespace sanquan::cli {

// Sets `unfinished` in each row that says it is not a completed sale, unless --where asks for that very value or for its status.
// Returns the --where options that would leave those rows out.
std::string find_unfinished(const SheetTable& table, const RowFilter& filter,
                            std::vector<TradeRow>& trades);

void hold_unfinished(const Context& context, std::vector<TradeRow>& trades);

void hold_zero_prices(const Context& context, std::vector<TradeRow>& trades);

// Shows the rows that are held for this doubt, if there are any, and releases them if the user agrees.
void ask_about(const Context& context, TradeDoubt doubt, std::vector<TradeRow>& trades);

}  // namespace sanquan::cli
