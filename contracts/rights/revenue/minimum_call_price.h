// The minimum price per call that owners set in a grant. It binds the operator's delegates and
// products too. Pure.
//
// Example: the minimum is 5 fen a call. A licence for 100 calls at 2 fen each passes if its order
// costs at least 300 fen, which adds 3 fen a call. The comparison does not round.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/calls.pb.h"
#include "ledger/codec/operations_asset.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// The shape of the grant's minimum price per call, if it names one: kRevenueTermsInvalid and the codes of money.
Verdict check_minimum_call_price(const ReadView& view, const wire::GrantRight& grant);

// A call costs the offer's price, and its part of `order_price` if the licence counts its calls: kBelowLeastCallPrice.
Verdict require_minimum_call_price(const ReadView& view, const wire::ListingRecord& listing,
                                   const wire::CallOffer& offer, const wire::Money& order_price);

}  // namespace sanquan::contracts
