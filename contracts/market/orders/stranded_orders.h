// Orders whose asset was stopped or has ended, or whose complaint nobody decides: the money must not stay in escrow,
// nor pay for a licence that cannot be used. Called by SettleOrder and CancelOrder. Pure.
#pragma once

#include <optional>
#include <string>

#include "contracts/core/contract.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// Whether the organisation is an authority over the asset. Such a buyer pays for a delivery in any case. Otherwise it
// could cancel the asset and keep both data and money.
bool judges_asset(const ReadView& view, const Context& context, const std::string& organisation,
                  const std::string& code);

// The last moment for the first decision on a complaint. kUntilDecided once the side that would lose by it has referred
// the complaint.
TimeMs decision_deadline(const ReadView& view, const Context& context,
                         const wire::OrderRecord& order);

// Refuses the settlement of a paid order while its buyer could not use the data: the codes of certified().
// From rules version 3 on, it leaves objections to the postconditions on payments (price_hold.h).
Verdict require_usable(const ReadView& view, const Context& context,
                       const wire::OrderRecord& order);

// The moment after which a stranded order, a confirmed copy without its key, or an order that a panel refunds in full can be
// refunded; nothing for any other order.
std::optional<TimeMs> refundable_after(const ReadView& view, const Context& context,
                                       const wire::OrderRecord& order);

}  // namespace sanquan::contracts
