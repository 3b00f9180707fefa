// What is offered can be bought, and what is ordered can be used.
#include <algorithm>
#include <array>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/ownership/ownership_orders.h"
#include "contracts/money/meter_records.h"
#include "contracts/odrl/odrl_usable.h"
#include "contracts/policy/requirements.h"
#include "contracts/postconditions/right/guards.h"
#include "contracts/rights/channels.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/grants/grants.h"
#include "contracts/rights/grants/paid.h"

namespace sanquan::contracts::right_postcondition {
namespace {

// Every buyer would get these refusals, however long it waited.
constexpr auto kRefusalsOfEveryOrder =
    std::to_array({Code::kGrantorMayNot, Code::kTermWidened, Code::kGrantTermInvalid,
                   Code::kConstraintWidened, Code::kUseCountExceeded, Code::kChannelForbids});

// The exchange stands in for the buyer, because it is registered and is never the seller.
Verdict require_grantable(const WriteSet& writes, const wire::ListingRecord& listing) {
    const wire::GrantRight licence =
        usage_terms(listing, listing.terms().exchange(), writes.context.time);
    const Verdict verdict =
        check_grant({licence, listing.seller(), 0, listing.id()}, writes.context, writes.overlay);
    return verdict.refused() &&
                   std::ranges::count(kRefusalsOfEveryOrder, verdict.refusal().code) > 0
               ? verdict
               : kPass;
}

Verdict require_usable_offer(const WriteSet& writes, const wire::CreateListing& terms) {
    LicenceScope scope{writes.context.time,
                       TimeMs{peek_term(writes.overlay, terms.grant())->valid_until_ms()}};
    Verdict verdict = require_some_use(terms.constraints(), scope);
    for (const std::string& purpose : terms.purposes()) {
        scope.purpose = purpose;
        verdict = require_some_use(terms.constraints(), scope);
        if (verdict.passed()) {
            break;
        }
    }
    return verdict;
}

// A fee for each use is a price too. Otherwise a licence for one fen could ask for a million at each use.
Verdict check_fee_per_use(const WriteSet& writes, const wire::ListingRecord& listing,
                          std::string_view hook, const wire::OrderRecord& order) {
    const wire::CreateListing& terms = listing.terms();
    auto fee = least_payment(terms.constraints());
    if (const auto calls = find_call_offer(writes.overlay, listing.id());
        calls && calls->has_price()) {
        SANQUAN_TRY_PASS(require_channel_allows(writes.overlay, writes.context, terms.asset(),
                                                Consideration::kMoney));
        fee = price_of_one_call(*calls);
    }
    if (!fee) {
        return kPass;
    }
    SANQUAN_TRY_PASS(require_currency(writes.overlay, fee->currency()));
    return check_licensing({.asset = terms.asset(),
                            .seller = listing.seller(),
                            .buyer = order.buyer(),
                            .mode = terms.mode(),
                            .price = *fee,
                            .purposes = purposes_of(terms, order.purpose()),
                            .listing = listing.id(),
                            .order = order.id()},
                           {hook}, writes.operation, writes.context, writes.overlay);
}

}  // namespace

Verdict guard_listing(WriteSet& writes, const Written<wire::ListingRecord>& listing) {
    if (listing.before) {
        return kPass;
    }
    const wire::CreateListing& terms = listing.after->terms();
    if (terms.has_price()) {
        SANQUAN_TRY_PASS(require_currency(writes.overlay, terms.price().currency()));
    }
    SANQUAN_TRY_PASS(require_grantable(writes, *listing.after));
    SANQUAN_TRY_PASS(require_usable_offer(writes, terms));
    return check_fee_per_use(writes, *listing.after, "list", wire::OrderRecord());
}

// The term begins at the settlement, between the delivery and the acceptance deadline. The order is judged for the last
// of these moments and the delivery for the first. A settlement is never refused, because that would trap the price.
Verdict guard_ordered_right(WriteSet& writes, const Written<wire::OrderRecord>& written) {
    if (written.before &&
        (!written.before->delivered().empty() || written.after->delivered().empty())) {
        return kPass;
    }
    const wire::OrderRecord& order = *written.after;
    if (sells_ownership(order)) {
        return kPass;
    }
    const auto listing = peek_existing<tables::Listing>(writes.overlay, order.listing());
    const wire::CreateListing& terms = listing->terms();
    if (!terms.constraints().empty() && (order.has_price() || needs_agreement(terms))) {
        const TimeMs from =
            written.before ? writes.context.time : TimeMs{order.acceptance_deadline_ms()};
        const TimeMs until{usage_terms(*listing, order.buyer(), from).valid_until_ms()};
        SANQUAN_TRY_PASS(require_some_use(terms.constraints(), {from, until, order.purpose()}));
    }
    return written.before ? kPass : check_fee_per_use(writes, *listing, "order", order);
}

}  // namespace sanquan::contracts::right_postcondition
