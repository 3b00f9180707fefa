// What a licence was given for. Data and a share of revenue protect its holder as money does. Pure.
#pragma once

#include "contracts/core/contract.h"
#include "contracts/core/records.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

inline bool needs_agreement(const wire::CreateListing& listing) {
    return listing.mode() == wire::EXCHANGE_MODE || listing.mode() == wire::COOPERATION_MODE;
}

inline bool is_paid_for(const ReadView& view, const Context& context,
                        const wire::OrderRecord& order) {
    return order.has_price() ||
           (context.has(Change::kAgreements) &&
            needs_agreement(
                peek_existing<wire::ListingRecord>(view, keys::listing(order.listing()))->terms()));
}

}  // namespace sanquan::contracts
