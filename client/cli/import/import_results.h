// What an import of trades shows: the first rows as understood, the summary, and the result file.
#pragma once

#include <boost/json/object.hpp>
#include <functional>
#include <string>
#include <vector>

#include "client/cli/shell/command.h"
#include "client/import/trades/trade_warnings.h"

namespace sanquan::cli {

std::string trades_preview(const Context& context, const imports::SheetTable& sheet,
                           const std::vector<imports::TradeRow>& trades);

// The warnings, and the totals per currency of the rows that passed.
std::string trades_review(const Context& context,
                          const std::vector<imports::TradeWarning>& warnings,
                          const std::vector<imports::TradeRow>& trades);

// The same as {"warnings": […], "totals": {CURRENCY: MINOR_UNITS}}.
boost::json::object review_json(const std::vector<imports::TradeWarning>& warnings,
                                const std::vector<imports::TradeRow>& trades);

// The first of the chosen rows, each with its reason.
std::string rejected_rows(const Context& context, const std::vector<imports::TradeRow>& trades,
                          const std::function<bool(const imports::TradeRow&)>& is_chosen);

// The first rejected rows, then count and value by status.
std::string trades_summary(const Context& context, const std::vector<imports::TradeRow>& trades);

// Adds "counts": {STATUS: N} and "rows": […].
void add_trades_json(boost::json::object& answer, const std::vector<imports::TradeRow>& trades);

// The sheet's own rows with the results beside them. It can be corrected and imported in turn.
std::string trades_result_csv(const Context& context, const imports::SheetTable& sheet,
                              const std::vector<imports::TradeRow>& trades);

}  // namespace sanquan::cli
