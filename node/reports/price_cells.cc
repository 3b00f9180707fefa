#include "node/reports/price_cells.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/money/deposit_records.h"
#include "node/reports/deals/advances.h"

namespace sanquan::reports {

bool is_turnover(const deals::Step& step, const Options& options) {
    return !step.hides_sums && (step.is_trade || (options.is_net && step.sums.refunded != 0));
}

deals::Sum price_of_step(const Source& source, const Options& options, const deals::Deal& deal,
                         const deals::Step& step) {
    if (step.kind == journal::Kind::kSettlement && step.sums.gross == 0 && options.is_net) {
        if (const auto deposit = contracts::find_deposit(source.state, deal.order)) {
            return accounting::sum_of(contracts::amount_of(deposit->price()));
        }
    }
    return deals::in_cash(step).gross;
}

void GrossAndNet::add(const deals::Sums& step) {
    const auto count = [](Total& total, deals::Sum sum) {
        if (sum > 0) {
            total.add(accounting::magnitude_of(sum));
        } else if (sum < 0) {
            total.subtract(accounting::magnitude_of(sum));
        }
    };
    count(gross, step.gross);
    count(refunded, step.refunded);
    count(net, step.net());
}

void Trades::add(bool is_trade, deals::Sum price, const deals::Sums& step) {
    if (is_trade) {
        prices.push_back(price);
    }
    sums.add(step);
}

Table with_net_columns(Table table, const Options& options) {
    if (options.is_net) {
        table.columns.insert(table.columns.end(),
                             {{"refunded", "退款额", kMoney}, {"net", "净额", kMoney}});
    }
    return table;
}

std::vector<Cell> with_net(std::vector<Cell> row, const GrossAndNet& sums, const Options& options) {
    if (options.is_net) {
        row.insert(row.end(), {sums.refunded.to_string(), sums.net.to_string()});
    }
    return row;
}

Table with_price_columns(Table table, const Options& options) {
    table.columns.insert(table.columns.end(), {{"value", "成交额", kMoney},
                                               {"lowest", "最低价", kMoney},
                                               {"median", "中位价", kMoney},
                                               {"highest", "最高价", kMoney}});
    return with_net_columns(std::move(table), options);
}

std::vector<Cell> with_prices(std::vector<Cell> row, Trades& trades, const Options& options) {
    auto& prices = trades.prices;
    row.emplace_back(trades.sums.gross.to_string());
    if (prices.empty()) {
        row.resize(row.size() + 3);
    } else {
        const auto middle = prices.begin() + (std::ssize(prices) - 1) / 2;
        std::nth_element(prices.begin(), middle, prices.end());
        const auto [lowest, highest] = std::minmax_element(prices.begin(), prices.end());
        row.insert(row.end(), {accounting::sum_cell(*lowest), accounting::sum_cell(*middle),
                               accounting::sum_cell(*highest)});
    }
    return with_net(std::move(row), trades.sums, options);
}

}  // namespace sanquan::reports
