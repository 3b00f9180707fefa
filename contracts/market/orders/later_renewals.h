// The renewals that wait behind a running licence. They are usable at once, but have paid only for their own terms. Pure.
#pragma once

#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// The orders that continue this one, the next first.
std::vector<std::string> later_renewals(const ReadView& view, const std::string& order);

// kNotRenewable if so many terms are paid ahead that the function above would miss a renewal of this order.
Verdict require_room_to_renew(const ReadView& view, const Context& context,
                              const std::string& order);

// The order's licence has ended early, so its renewals move forward by the time that it leaves unused.
void move_renewals_forward(Overlay& overlay, const Context& context,
                           const wire::OrderRecord& order);

}  // namespace sanquan::contracts
