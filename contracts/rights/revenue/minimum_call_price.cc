#include "contracts/rights/revenue/minimum_call_price.h"

#include <algorithm>
#include <cstdint>
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/odrl/odrl.h"
#include "contracts/rights/revenue/revenue_terms.h"

namespace sanquan::contracts {
namespace {

constexpr std::uint32_t kMinimumPriceCallsMax = 1'000'000;

// Compares the fractions over their common denominator. `calls` is 0 for a licence without a count.
Result<bool> reaches_least(const wire::PromiseRecord& promise, const wire::CallOffer& offer,
                           const wire::Money& order_price, std::uint64_t calls) {
    const auto counted = [&](const wire::Money& money) {
        return money.currency() == promise.call_price_min().currency() ? amount_of(money)
                                                                       : Amount();
    };
    const std::uint64_t offered_calls = std::max(offer.per_calls(), 1U);
    SANQUAN_TRY_ASSIGN(const Amount least,
                       amount_of(promise.call_price_min()).times(offered_calls));
    SANQUAN_TRY_ASSIGN(const Amount asked, counted(offer.price()).times(promise.per_calls()));
    if (asked >= least || calls == 0) {
        return asked >= least;
    }
    SANQUAN_TRY_ASSIGN(const Amount in_advance,
                       counted(order_price).times(offered_calls * promise.per_calls()));
    return in_advance.divided_by(calls) >= *least.minus(asked);
}

}  // namespace

Verdict check_minimum_call_price(const ReadView& view, const wire::GrantRight& grant) {
    const std::uint32_t most = grant.has_call_price_min() ? kMinimumPriceCallsMax : 0;
    if (grant.per_calls() > most) {
        return refuse(Code::kRevenueTermsInvalid, {fact("field", "per_calls")},
                      {fact("at_most", most)});
    }
    if (!grant.has_call_price_min()) {
        return kPass;
    }
    SANQUAN_TRY_PASS(check_money(grant.call_price_min()));
    return require_currency(view, grant.call_price_min().currency());
}

Verdict require_minimum_call_price(const ReadView& view, const wire::ListingRecord& listing,
                                   const wire::CallOffer& offer, const wire::Money& order_price) {
    const wire::CreateListing& terms = listing.terms();
    const std::uint64_t calls = most_uses(terms.constraints()).value_or(0);
    for (const RoyaltySource& source : royalty_sources_of(view, terms.asset(), terms.grant())) {
        const auto promise = peek<tables::RevenuePromise>(view, source.grant);
        if (promise && promise->has_call_price_min() &&
            !reaches_least(*promise, offer, order_price, calls).value_or(false)) {
            return refuse(Code::kBelowLeastCallPrice, {fact("asset", source.asset)},
                          {fact("currency", promise->call_price_min().currency()),
                           fact("at_least", amount_of(promise->call_price_min())),
                           fact("calls", promise->per_calls())});
        }
    }
    return kPass;
}

}  // namespace sanquan::contracts
