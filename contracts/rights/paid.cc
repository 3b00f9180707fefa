#include "contracts/rights/paid.h"

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "ledger/model/delivery_keys.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

bool is_paid(const ReadView& view, const Context& context, const wire::OrderRecord& order) {
    return (order.has_price() && !exists(view, keys::first_fee(order.id()))) ||
           (context.has(Change::kAgreements) &&
            needs_agreement(
                peek_existing<wire::ListingRecord>(view, keys::listing(order.listing()))->terms()));
}

bool is_paid(const ReadView& view, const Context& context, std::string_view id,
             const wire::GrantRecord& grant) {
    if (grant.order().empty()) {
        return grant.right() == wire::USAGE && exists(view, keys::in_kind(id));
    }
    return is_paid(view, context,
                   *peek_existing<wire::OrderRecord>(view, keys::order(grant.order())));
}

Verdict require_binding(const ReadView& view, const Context& context,
                        const wire::OrderRecord& order) {
    if (!context.has(Change::kOnePaid) || is_paid(view, context, order)) {
        return kPass;
    }
    const auto listing = peek_existing<wire::ListingRecord>(view, keys::listing(order.listing()));
    const TimeMs ends{listing->terms().valid_until_ms()};
    if (listing->status() == wire::LISTED && context.time < ends) {
        return kPass;
    }
    return refuse(
        Code::kFreeOrderLapsed,
        {fact("listing.status", wire::ListingStatus_Name(listing->status())), fact("until", ends)},
        {fact("operation", "cancel_order")});
}

}  // namespace sanquan::contracts
