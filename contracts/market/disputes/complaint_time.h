// Until when a buyer can complain. Pure.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// The order's acceptance deadline, or the end of the least time after its delivery if that is later.
// For the rest of a deposit, the end of the licence's term.
TimeMs complaint_deadline(const ReadView& view, const Context& context,
                          const wire::OrderRecord& order);

}  // namespace sanquan::contracts
