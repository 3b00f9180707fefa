// One meaning of "paid". Pure.
//
// A licence is paid if its holder gave something for it in advance: a price, a package, an entry fee, data, a share of
// revenue, or shares. Paying for a single call or use buys only that one.
//
//   A paid licence outlasts its seller's right and later franchises, and gains the time for which it is stopped (clock.h).
//   It ends early only with its holder's signature, or by an authority and subject to appeal (revocations.h).
//   The owners can revoke every other right.
//   An order that is not paid binds the seller only while the listing is on offer.
#pragma once

#include <string_view>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// Whether the listing asks for data or a share of revenue.
inline bool needs_agreement(const wire::CreateListing& listing) {
    return listing.mode() == wire::EXCHANGE_MODE || listing.mode() == wire::COOPERATION_MODE;
}

// Whether the order pays for its licence.
bool is_paid(const ReadView& view, const Context& context, const wire::OrderRecord& order);

// Whether an order or a contribution paid for the grant.
bool is_paid(const ReadView& view, const Context& context, std::string_view id,
             const wire::GrantRecord& grant);

// Passes a paid order, and any other while its listing is on offer: kFreeOrderLapsed.
Verdict require_binding(const ReadView& view, const Context& context,
                        const wire::OrderRecord& order);

}  // namespace sanquan::contracts
