// The two halves of a delivery. `deliver` takes both at once. On a sealed order, the buyer's confirmation takes the first, and the
// seller's key the second. Only the first can be refused, because a key that was sent cannot be taken back. Pure.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// The order is funded and within its delivery deadline, the data may still be traded, and the seller still has its right.
Verdict check_handover(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                       const Bytes& content);

// Notes the content in `order`, which the doors take for the delivery, and reserves the licence. The caller stores the order.
void hand_over(Overlay& overlay, const Context& context, wire::OrderRecord& order,
               const Bytes& content);

// Stores the order as delivered, which starts the buyer's time to accept or complain.
Outcome begin_acceptance(Overlay& overlay, const Context& context, wire::OrderRecord&& order);

}  // namespace sanquan::contracts
