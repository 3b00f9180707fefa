#include "node/reports/steps/orderable.h"

#include "contracts/core/explain.h"
#include "contracts/gate/gate.h"
#include "contracts/market/listings/fair_split.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/holding.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/grants.h"

namespace sanquan::steps {

std::vector<contracts::TradeStop> statement_stops(const ReadView& state,
                                                  const contracts::Context& context,
                                                  const std::string& code,
                                                  const std::string& seller) {
    if (!has_order_requirements(state, context)) {
        return {};
    }
    auto stops = own_trade_stops(state, context, code, seller);
    const auto inherited =
        inherited_trade_stops(state, context, code, contracts::load_asset(state, code));
    stops.insert(stops.end(), inherited.begin(), inherited.end());
    return stops;
}

contracts::Verdict check_listed_split(const ReadView& state, const contracts::Context& context,
                                      const wire::ListingRecord& listing) {
    const wire::CreateListing& terms = listing.terms();
    if (terms.split_size() != 0) {
        SANQUAN_TRY_PASS(check_owners_paid(state, context, terms, listing.seller()));
    }
    // A source's new grant can ask for more than the listing pays.
    return contracts::peek_asset(state, terms.asset())->derived()
               ? check_fair_split(state, context, terms, listing.seller(), terms.price())
               : contracts::kPass;
}

contracts::Verdict check_orderable(const ReadView& state, const contracts::Context& context,
                                   const wire::ListingRecord& listing) {
    const wire::CreateListing& terms = listing.terms();
    const std::string& seller = listing.seller();
    SANQUAN_TRY_PASS(require_open(state, context, listing));
    const bool has_gate = context.has(contracts::Change::kGateDecidesGiving);
    const contracts::Giving order{.way = contracts::Way::kOrder,
                                  .asset = terms.asset(),
                                  .seller = seller,
                                  .grant = terms.grant(),
                                  .listing = listing.id(),
                                  .price = &terms.price(),
                                  .purposes = contracts::purposes_of(terms)};
    SANQUAN_TRY_PASS(has_gate ? may_give(state, context, order)
                              : tradable(state, context, terms.asset(), order.purposes));
    SANQUAN_TRY_PASS(contracts::require_impartial_exchange(state, terms, seller));
    SANQUAN_TRY_PASS(check_listed_split(state, context, listing));
    if (!has_gate) {
        SANQUAN_TRY_PASS(require_franchise(state, context, listing.sector(), seller));
        SANQUAN_TRY_PASS(require_selling_right(state, context, terms, seller));
    }
    // The exchange stands in for the buyer, because it is registered and is never the seller.
    const auto licence = contracts::usage_terms(listing, terms.exchange(), context.time);
    SANQUAN_TRY_PASS(contracts::check_grant({licence, seller, 0, "any order"}, context, state));
    if (context.has(contracts::Change::kOrdersContinueLicences)) {
        const contracts::Context as_buyer{context.chain,    context.height,  context.time, {}, 0,
                                          terms.exchange(), context.signers, context.rules};
        SANQUAN_TRY_PASS(check_holding(state, as_buyer, listing, wire::PlaceOrder()));
    }
    if (!context.has(contracts::Change::kStopsEnd)) {
        return contracts::kPass;
    }
    SANQUAN_TRY_PASS(check_listing_requirements(state, context, listing.id()));
    return has_gate ? contracts::kPass
                    : require_no_trade_stop(statement_stops(state, context, terms.asset(), seller));
}

}  // namespace sanquan::steps
