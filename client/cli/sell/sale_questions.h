// Terms that are probably a slip. A person is asked about them; a script is warned and goes on.
#pragma once

#include <string>
#include <vector>

#include "client/cli/shell/command.h"
#include "client/trade/sell/sale.h"

namespace sanquan::cli {

// `may_ask` is false under --yes and --dry-run. kBadRequest if the person declines.
Status question_doubts(const Context& context, const std::vector<std::string>& doubts,
                       bool may_ask);

// Turns a --term such as 90天 or 半年 into days, as a table's cell is read. kBadRequest.
Status read_chinese_term(const Context& context, trade::SaleOptions& options);

// Questions a --term of less than a day.
Status question_short_term(const Context& context, const trade::SaleOptions& options, bool may_ask);

}  // namespace sanquan::cli
