// The two steps of a delivery: handing over the content, and starting the buyer's time to accept
// it. Deliver takes both at once. In a sealed (encrypted) order, ConfirmCopy takes the first and
// ReleaseKey the second. Only the first step can be refused, because a key that was sent cannot be
// taken back. Pure.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// The order is funded and within its delivery deadline, the data may still be traded, and the seller still has its right.
Verdict check_handover(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                       const Bytes& content);

// Records the content in `order`, and reserves the licence. The postconditions treat this as the
// delivery. The caller stores the order.
void hand_over(Overlay& overlay, const Context& context, wire::OrderRecord& order,
               const Bytes& content);

// Stores the order as delivered, which starts the buyer's time to accept or complain.
Outcome begin_acceptance(Overlay& overlay, const Context& context, wire::OrderRecord&& order);

}  // namespace sanquan::contracts
