// The permission checks of listings, orders and meters under rules versions 1 to 3. Later versions
// use the gate (market_gate.h). Do not reorder the checks: a receipt records the first refusal, and
// old blocks must replay. Pure.
#pragma once

#include <string>

#include "contracts/core/contract.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

Verdict may_list_before_4(const ReadView& view, const Context& context,
                          const wire::CreateListing& terms);
Verdict may_order_before_4(const ReadView& view, const Context& context,
                           const wire::ListingRecord& listing, const std::string& purpose);
Verdict may_sell_calls_before_4(const ReadView& view, const Context& context,
                                const std::string& listing);

}  // namespace sanquan::contracts
