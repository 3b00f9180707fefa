// The stopped time that rules version 5 counts when a refund moves later renewals forward. Pure.
//
// Example: a renewal is ordered on day 20, and its data is frozen from day 21 to day 23. If it is
// still unsettled on day 25, none of that time counts.
#pragma once

#include <cstdint>

#include "contracts/core/contract.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

std::uint64_t stopped_so_far_before_6(const ReadView& view, const Context& context,
                                      const wire::OrderRecord& order);

}  // namespace sanquan::contracts
