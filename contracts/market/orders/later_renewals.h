// Handles renewals that were bought before their terms begin. They are usable at once (holding.h).
// So if the running licence is refunded, they must end sooner, or the buyer would keep the refunded
// time for free. Pure.
//
// Example: a licence runs until day 30, and its renewal until day 60. The first is refunded and
// ends on day 10, so the renewal now ends on day 40. An exclusive renewal does not move.
#pragma once

#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// The orders that continue this one, the next first.
std::vector<std::string> later_renewals(const ReadView& view, const std::string& order);

// Refuses with kNotRenewable if as many terms are already paid ahead as later_renewals can return.
Verdict require_room_to_renew(const ReadView& view, const Context& context,
                              const std::string& order);

// Moves the renewals earlier by the time that the order's licence left unused. Exclusive renewals
// do not move.
void move_renewals_forward(Overlay& overlay, const Context& context,
                           const wire::OrderRecord& order);

}  // namespace sanquan::contracts
