// Whoever delivers a period earns it. The handovers of a series cut a subscription's price into tenures, and each tenure
// has a split of its own. So nobody gains by drawing the money before or after a sale. Pure.
#pragma once

#include "contracts/core/contract.h"
#include "contracts/rights/split.h"

namespace sanquan::contracts {

// Divides the first `total` that the deposit pays out. The parts stand in the order of the deposit's `paid`, followed by new payees.
Parts parts_of_deposit(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                       Amount total);

}  // namespace sanquan::contracts
