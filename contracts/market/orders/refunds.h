// What a seller has given back of a settled order, and can still give back. Pure.
#pragma once

#include <string_view>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/base/amount.h"
#include "ledger/codec/escrow.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// By RefundOrder, in the order's currency.
Amount refunded_by_seller(const ReadView& view, std::string_view order);

// The settled order's price, less all that has gone back to the buyer.
Amount refundable(const ReadView& view, const wire::OrderRecord& order);

// Pays the buyer, and adds the receipt's fact. The caller stores the deposit.
void return_from_deposit(Overlay& overlay, const wire::OrderRecord& order,
                         wire::DepositRecord& deposit, Amount amount, std::vector<Fact>& facts);

}  // namespace sanquan::contracts
