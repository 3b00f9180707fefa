// Divides a claim so that many small ones pay everybody what one large one would. Pure.
//
// Rounding each claim by itself would let a seller, by claiming one minor unit at a time, leave an owner with nothing.
#pragma once

#include "contracts/rights/payout.h"
#include "ledger/codec/calls.pb.h"

namespace sanquan::contracts {

// `before` and `after` divide all that the meter has paid, without and with the claim, among the payees of today. Each
// gets the growth of its part. A part can also shrink by rounding; `meter` then notes who is behind or ahead.
// The result holds no zero, and sums to the claim.
PayoutParts split_claim(wire::MeterRecord& meter, const PayoutParts& before,
                        const PayoutParts& after);

}  // namespace sanquan::contracts
