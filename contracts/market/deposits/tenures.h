// Divides a subscription's price when the series is sold during its term. A "tenure" is the time
// between two changes of control, and each has its own split. A period's price belongs to the
// tenure in which it was delivered, so nobody gains by drawing the money before or after a sale.
// Pure.
//
// Example: three equal periods cost 120 fen, of which the operator gets 75% and the owner 25%. The
// owner sells the series after the first edition, and the operator stays. The former owner gets 10
// fen, the new owner 20 and the operator 90.
#pragma once

#include "contracts/core/contract.h"
#include "contracts/rights/revenue/split.h"

namespace sanquan::contracts {

// Divides the first `total` that the deposit pays out. The parts stand in the order of the deposit's `paid`, followed by new payees.
Parts parts_of_deposit(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                       Amount total);

}  // namespace sanquan::contracts
