// Lets an order prepay its first download, when the listing charges a fee for each use. The fee
// then waits in escrow while the buyer inspects the data. It buys only that download, so it does
// not make a free licence a paid one (rights/grants/paid.h). Pure.
//
// Example: a listing costs 100 fen, and 500 for each use. An order for 600 fen pays for the licence
// and the first download.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// Whether the listing asks more for each use than `price` pays. A download before the settlement would then be a gift.
bool fee_exceeds_price(const wire::CreateListing& terms, const wire::Money& price);

// Whether `offered` is the agreed price, which may be none, and one fee.
bool adds_first_fee(const Context& context, const wire::CreateListing& terms,
                    const wire::Money& agreed, const wire::Money& offered);

// A listing without a price may have no split. These two functions check and store one for an order
// that pays only the fee, and ignore all other orders. The codes are those of check_earning().
Verdict check_first_fee(const ReadView& view, const Context& context,
                        const wire::ListingRecord& listing, const wire::PlaceOrder& order);
void split_first_fee(Overlay& overlay, const Context& context, const wire::ListingRecord& listing,
                     const wire::OrderRecord& order);

}  // namespace sanquan::contracts
