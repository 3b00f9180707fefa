// The value and the prices of some trades in one currency, as four cells of a report. Pure.
#pragma once

#include <vector>

#include "node/reports/figures.h"

namespace sanquan::reports {

Table with_price_columns(Table table);
// Reorders `prices`. The median is the lower middle one, so it is a price that was paid.
std::vector<Cell> with_prices(std::vector<Cell> row, std::vector<Amount>& prices);

}  // namespace sanquan::reports
