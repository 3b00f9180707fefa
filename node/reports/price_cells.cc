#include "node/reports/price_cells.h"

#include <algorithm>
#include <iterator>

namespace sanquan::reports {

Table with_price_columns(Table table) {
    table.columns.insert(table.columns.end(), {{"value", "成交额", kMoney},
                                               {"lowest", "最低价", kMoney},
                                               {"median", "中位价", kMoney},
                                               {"highest", "最高价", kMoney}});
    return table;
}

std::vector<Cell> with_prices(std::vector<Cell> row, std::vector<Amount>& prices) {
    if (prices.empty()) {
        row.insert(row.end(), {Amount(), Cell(), Cell(), Cell()});
        return row;
    }
    Total value;
    for (const Amount price : prices) {
        value.add(price);
    }
    const auto middle = prices.begin() + (std::ssize(prices) - 1) / 2;
    std::nth_element(prices.begin(), middle, prices.end());
    const auto [lowest, highest] = std::minmax_element(prices.begin(), prices.end());
    row.insert(row.end(), {value.to_string(), *lowest, *middle, *highest});
    return row;
}

}  // namespace sanquan::reports
