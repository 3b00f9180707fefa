// The value, the prices and the refunds of some deals in one currency, as cells of a report. Pure.
#pragma once

#include <vector>

#include "node/reports/deals/deal.h"
#include "node/reports/figures.h"
#include "node/reports/reports.h"

namespace sanquan::reports {

// Whether a market report counts the step: a trade or, in a net report, the refund of one.
bool is_turnover(const deals::Step& step, const Options& options);

// An order whose price stays in escrow pays nobody at its settlement, yet it was not free.
// Only a net report says so, because the released tables equal the SQL views.
deals::Sum price_of_step(const Source& source, const Options& options, const deals::Deal& deal,
                         const deals::Step& step);

// The sums of many deals, which can exceed the largest amount. Refunds of earlier trades can make the net negative.
struct GrossAndNet {
    Total gross;
    Total refunded;
    Total net;

    void add(const deals::Sums& step);
};

struct Trades {
    std::vector<deals::Sum> prices;
    GrossAndNet sums;

    void add(bool is_trade, deals::Sum price, const deals::Sums& step);
};

// Refunds and net follow the released columns, and only in a net report.
Table with_net_columns(Table table, const Options& options);
std::vector<Cell> with_net(std::vector<Cell> row, const GrossAndNet& sums, const Options& options);

// These two include the net.
Table with_price_columns(Table table, const Options& options);
// Reorders the prices. The median is the lower middle one, so it is a price that was paid.
std::vector<Cell> with_prices(std::vector<Cell> row, Trades& trades, const Options& options);

}  // namespace sanquan::reports
