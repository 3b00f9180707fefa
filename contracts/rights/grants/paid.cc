#include "contracts/rights/grants/paid.h"

#include "contracts/core/explain.h"
#include "contracts/core/records.h"

namespace sanquan::contracts {

bool is_paid(const ReadView& view, const Context& context, const wire::OrderRecord& order) {
    return (order.has_price() && !exists<tables::FirstFee>(view, order.id())) ||
           (context.has(Change::kAgreements) &&
            needs_agreement(peek_existing<tables::Listing>(view, order.listing())->terms()));
}

bool is_paid(const ReadView& view, const Context& context, std::string_view id,
             const wire::GrantRecord& grant) {
    if (grant.order().empty()) {
        return grant.right() == wire::USAGE && exists<tables::InKind>(view, id);
    }
    return is_paid(view, context, *peek_existing<tables::Order>(view, grant.order()));
}

Verdict require_binding(const ReadView& view, const Context& context,
                        const wire::OrderRecord& order) {
    if (!context.has(Change::kUnpaidOrdersDoNotBind) || is_paid(view, context, order)) {
        return kPass;
    }
    const auto listing = peek_existing<tables::Listing>(view, order.listing());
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
