#include "contracts/rights/revenue/payout.h"

#include <algorithm>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/earlier_rules/rights/before_4_payout.h"

namespace sanquan::contracts {

Earning earning_of(const ReadView& view, const Payout& payout, const std::string& seller) {
    Earning earning{payout.asset, payout.grant, seller, Shares(), payout.sellers.contains("")};
    const auto order = payout.order.empty() ? nullptr : peek<tables::Order>(view, payout.order);
    // The split of a listing from before rules version 4 covers only its price.
    if (order && order->seller() == seller &&
        exists<tables::ListingSplit>(view, order->listing())) {
        earning.written = peek_existing<tables::Listing>(view, order->listing())->terms().split();
    }
    return payout.former.contains(seller) ? passed_to_owners(earning) : earning;
}

Verdict check_payout(const Payout& payout, const Context& context, const ReadView& view) {
    const auto sources = royalty_sources_of(view, payout.asset, payout.grant);
    if (payout.grant.empty()) {  // the price of a use was judged when its licence was granted
        SANQUAN_TRY_PASS(require_minimum_price(sources, payout.price));
    }
    if (!context.has(Change::kPromisedSharesPaid)) {
        return check_payout_before_4(payout, sources, context, view);
    }
    // A licence of rules version 1 keeps its price, however small.
    const bool has_terms = std::ranges::any_of(
        sources, [](const RoyaltySource& source) { return source.terms != nullptr; });
    for (const std::string& seller : payout.sellers) {
        SANQUAN_TRY_PASS(check_earning(view, context, earning_of(view, payout, seller), sources,
                                       has_terms ? amount_of(payout.price) : Amount()));
    }
    return kPass;
}

PayoutParts payout_parts(const Payout& payout, const Context& context, const ReadView& view) {
    if (!context.has(Change::kPromisedSharesPaid)) {
        return payout_parts_before_4(payout, context, view);
    }
    const auto sources = royalty_sources_of(view, payout.asset, payout.grant);
    Parts parts;
    for (const std::string& seller : payout.sellers) {
        const Parts more =
            divide(amount_of(payout.price),
                   split_of(view, context, earning_of(view, payout, seller), sources), payout.turn);
        parts.insert(parts.end(), more.begin(), more.end());
    }
    return by_payee(parts);
}

std::vector<Fact> make_payout(const Payout& payout, const Context& context, Overlay& overlay) {
    return pay_parts(overlay, payout.price.currency(), payout_parts(payout, context, overlay));
}

}  // namespace sanquan::contracts
