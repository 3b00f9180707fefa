#include "contracts/market/orders/first_fee.h"

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/odrl/odrl_usable.h"
#include "contracts/rights/grants/paid.h"
#include "contracts/rights/revenue/split.h"
#include "ledger/model/delivery_keys.h"

namespace sanquan::contracts {
namespace {

bool takes_only_fees(const Context& context, const wire::CreateListing& terms) {
    return terms.mode() == wire::AUTHORISE_MODE && context.has(Change::kFirstDownloadPaysFee);
}

Earning earning_of_fee(const wire::ListingRecord& listing) {
    const wire::CreateListing& terms = listing.terms();
    return {terms.asset(), terms.grant(), listing.seller(), terms.split()};
}

}  // namespace

bool fee_exceeds_price(const wire::CreateListing& terms, const wire::Money& price) {
    const auto fee = least_payment(terms.constraints());
    return fee && !amount_of(*fee).is_zero() &&
           (fee->currency() != price.currency() || amount_of(*fee) > amount_of(price));
}

bool adds_first_fee(const Context& context, const wire::CreateListing& terms,
                    const wire::Money& agreed, const wire::Money& offered) {
    const auto fee = least_payment(terms.constraints());
    if (!context.has(Change::kFirstDownloadPaysFee) || !fee || needs_agreement(terms) ||
        fee->currency() != offered.currency() ||
        (!agreed.currency().empty() && agreed.currency() != offered.currency())) {
        return false;
    }
    const Result<Amount> sum = amount_of(agreed).plus(amount_of(*fee));
    return sum && *sum == amount_of(offered);
}

Verdict check_first_fee(const ReadView& view, const Context& context,
                        const wire::ListingRecord& listing, const wire::PlaceOrder& order) {
    const wire::CreateListing& terms = listing.terms();
    return order.has_price() && takes_only_fees(context, terms)
               ? check_earning(view, context, earning_of_fee(listing),
                               royalty_sources_of(view, terms.asset(), terms.grant()),
                               amount_of(order.price()))
               : kPass;
}

void split_first_fee(Overlay& overlay, const Context& context, const wire::ListingRecord& listing,
                     const wire::OrderRecord& order) {
    if (order.has_price() && takes_only_fees(context, listing.terms())) {
        store(overlay, keys::first_fee(order.id()),
              split_of(overlay, context, earning_of_fee(listing)));
    }
}

}  // namespace sanquan::contracts
