// What a seller has given back of a settled order, and can still give back. Pure.
#pragma once

#include <string_view>

#include "contracts/core/contract.h"
#include "ledger/base/amount.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// By RefundOrder, in the order's currency.
Amount refunded_by_seller(const ReadView& view, std::string_view order);

// The settled order's price, less all that has gone back to the buyer.
Amount refundable(const ReadView& view, const wire::OrderRecord& order);

}  // namespace sanquan::contracts
