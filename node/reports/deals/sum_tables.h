// Adds deals up, so that no page and no paper has to (docs/reference/deals.md). Pure.
#pragma once

#include <cstdint>
#include <vector>

#include "node/reports/deals/deals.h"

namespace sanquan::deals {

// The sales and the income of the query's party, or else all the deals and the reader's income.
journal::Tables sum_tables(const reports::Source& source, const Query& query,
                           const std::vector<Deal>& deals, std::int32_t zone_minutes);

// The tables `deals` and `totals` of a case.
journal::Tables case_deal_tables(const ReadView& state, const std::vector<Deal>& deals);

}  // namespace sanquan::deals
