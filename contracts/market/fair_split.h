// The seller writes a listing's split, and these rules hold it to what the owners granted. Pure.
#pragma once

#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "contracts/money/portions.h"
#include "ledger/codec/operations_market.pb.h"

namespace sanquan::contracts {

// The listing's split, ready for divide_price. Under rules version 1, rounding favours nobody.
std::vector<Portion> split_portions(const Context& context, const wire::CreateListing& listing,
                                    const std::string& seller);

// Passes when a sale at `price` gives every owner its due: kBelowLeastPrice, kSharesExceedPrice,
// kOwnerShareTooLow, kShareRoundedAway.
Verdict check_fair_split(const ReadView& view, const Context& context,
                         const wire::CreateListing& listing, const std::string& seller,
                         const wire::Money& price);

}  // namespace sanquan::contracts
