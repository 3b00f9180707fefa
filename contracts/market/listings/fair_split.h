// Checks and stores a listing's split, which says who gets how much of its price. The seller writes
// the split, so it must be checked against the royalties and minimum prices in the owners' grants.
// Pure.
//
// Example: an owner of 33.33% has granted an outside operator the asset at a rate of 60%, so it is
// due 1,999.8 basis points. A split that gives it 1,998 is refused. One that gives it 1,999 passes,
// and is stored with 2,000 at the seller's expense, if the other owners' parts are in proportion.
#pragma once

#include <string>

#include "contracts/core/contract.h"
#include "contracts/rights/revenue/split.h"
#include "ledger/codec/operations_market.pb.h"

namespace sanquan::contracts {

// Whether the operation asks for money for each call or use.
bool charges_by_use(const wire::CreateListing& listing);

// Passes when a sale at `price` gives every owner its due: kBelowLeastPrice, kSharesExceedPrice,
// kOwnerShareTooLow, kShareRoundedAway.
Verdict check_fair_split(const ReadView& view, const Context& context,
                         const wire::CreateListing& listing, const std::string& seller,
                         const wire::Money& price);

// Fixes what a new listing pays. Call it while the listing's terms still hold their offer of calls.
void store_listing_split(Overlay& overlay, const Context& context,
                         const wire::ListingRecord& listing);

// Divides `amount` of a priced order's escrow. The payees of an order never change.
Parts parts_of_order(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                     Amount amount);

// The split by which the listing's orders pay.
wire::Split split_of_listing(const ReadView& view, const std::string& listing);

}  // namespace sanquan::contracts
