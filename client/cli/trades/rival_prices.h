// Stops an import whose price could stand in several columns that disagree. Pure.
#pragma once

#include "client/cli/trades/trade_rows.h"

namespace sanquan::cli {

// A price that --columns names has no rivals. kBadRequest ends in a ready --columns line.
Status check_rival_prices(const SheetTable& table, const TradeRules& rules, SheetLanguage say);

}  // namespace sanquan::cli
