// Stops an import whose price could stand in several columns that disagree. Pure.
#pragma once

#include "client/import/trades/trade_rows.h"
#include "client/support/language.h"

namespace sanquan::imports {

// A price that --columns names has no rivals. kBadRequest ends in a ready --columns line.
Status check_rival_prices(const SheetTable& table, const TradeRules& rules,
                          const Language& language);

}  // namespace sanquan::imports
