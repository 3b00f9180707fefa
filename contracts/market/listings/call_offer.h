// The part of a listing that sells calls. Pure.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// Passes a listing that sells no calls. kCallOfferInvalid and the codes of check_price.
Verdict check_call_offer(const wire::CreateListing& listing);

// Moves the offer into a record of its own, because old programs cannot read a listing with a new field.
void store_call_offer(Overlay& overlay, wire::ListingRecord& listing);

}  // namespace sanquan::contracts
