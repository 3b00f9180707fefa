// Until when a buyer can complain. Pure.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// Returns the order's acceptance deadline, extended if that left less than the minimum time to
// complain after the delivery. For a running deposit it returns deposit_complaints_end
// (deposits/escrow.h), which can be later than the licence's end.
TimeMs complaint_deadline(const ReadView& view, const Context& context,
                          const wire::OrderRecord& order);

}  // namespace sanquan::contracts
