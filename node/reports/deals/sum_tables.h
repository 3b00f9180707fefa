// Adds deals up, so that no page and no paper has to (docs/reference/deals.md). Pure.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "node/reports/deals/deals.h"

namespace sanquan::deals {

// Hands over all the deals, some at a time, so that an exchange's never lie in memory together.
using BatchVisitor = std::function<void(const std::vector<Deal>& deals)>;
using DealBatches = std::function<Status(const BatchVisitor& visit)>;

// The sales and the income of the query's party, or else all the deals and the reader's income.
Result<journal::Tables> sum_tables(const reports::Source& source, const Query& query,
                                   const DealBatches& each_batch, std::int32_t zone_minutes);

// The tables `deals` and `totals` of a case.
journal::Tables case_deal_tables(const ReadView& state, const std::vector<Deal>& deals);

}  // namespace sanquan::deals
