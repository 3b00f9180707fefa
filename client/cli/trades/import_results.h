// What an import of trades shows: the first rows as understood, the summary, and the result file.
#pragma once

#include <boost/json/object.hpp>
#include <string>
#include <vector>

#include "client/cli/shell/command.h"
#include "client/cli/trades/trade_rows.h"

namespace sanquan::cli {

std::string trades_preview(const Context& context, const SheetTable& sheet,
                           const std::vector<TradeRow>& trades);

// The first rejected rows, then count and value by status.
std::string trades_summary(const Context& context, const std::vector<TradeRow>& trades);

// {"counts": {STATUS: N}, "rows": […]}
boost::json::object trades_json(const std::vector<TradeRow>& trades);

// The sheet's own rows with the results beside them. It can be corrected and imported in turn.
std::string trades_result_csv(const Context& context, const SheetTable& sheet,
                              const std::vector<TradeRow>& trades);

}  // namespace sanquan::cli
