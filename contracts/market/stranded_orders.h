// Orders whose asset was stopped or has ended, or whose complaint nobody decides: the money must not stay in escrow,
// nor pay for a licence that cannot be used. Called by SettleOrder and CancelOrder. Pure.
#pragma once

#include <optional>

#include "contracts/core/contract.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// The last moment for the first decision on a complaint.
TimeMs decision_deadline(const ReadView& view, const Context& context,
                         const wire::OrderRecord& order);

// Refuses the settlement of a paid order while its buyer could not use the data: the codes of certified().
Verdict require_usable(const ReadView& view, const Context& context,
                       const wire::OrderRecord& order);

// The moment after which a stranded order, or one that a panel refunds in full, can be refunded; nothing for any other order.
std::optional<TimeMs> refundable_after(const ReadView& view, const Context& context,
                                       const wire::OrderRecord& order);

}  // namespace sanquan::contracts
