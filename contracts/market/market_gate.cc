#include "contracts/market/market_gate.h"

#include "contracts/core/explain.h"
#include "contracts/earlier_rules/market/before_4_gate.h"
#include "contracts/gate/gate.h"
#include "contracts/market/market_rules.h"
#include "contracts/rights/asset_rules.h"

namespace sanquan::contracts {

Verdict may_list(const ReadView& view, const Context& context, const wire::CreateListing& terms) {
    if (!context.has(Change::kGateDecidesGiving)) {
        return may_list_before_4(view, context, terms);
    }
    return may_give(view, context,
                    {.way = Way::kListing,
                     .asset = terms.asset(),
                     .seller = context.sender,
                     .grant = terms.grant(),
                     .purposes = purposes_of(terms),
                     .is_exclusive = terms.exclusive()});
}

Verdict may_order(const ReadView& view, const Context& context, const wire::ListingRecord& listing,
                  const wire::PlaceOrder& order, ByteView content) {
    if (!context.has(Change::kGateDecidesGiving)) {
        return may_order_before_4(view, context, listing, order.purpose());
    }
    const wire::CreateListing& terms = listing.terms();
    SANQUAN_TRY_PASS(may_give(view, context,
                              {.way = Way::kOrder,
                               .asset = terms.asset(),
                               .seller = listing.seller(),
                               .party = context.sender,
                               .grant = terms.grant(),
                               .listing = listing.id(),
                               .content = content,
                               .price = &order.price(),
                               .purposes = purposes_of(terms, order.purpose())}));
    return terms.split().empty() ? kPass
                                 : check_owners_paid(view, context, terms, listing.seller());
}

Verdict may_hand_over(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                      const wire::CreateListing& terms, ByteView content) {
    if (!context.has(Change::kGateDecidesGiving)) {
        return tradable(view, context, order.asset(), purposes_of(terms, order.purpose()));
    }
    return may_give(view, context,
                    {.way = context.sender == order.buyer() ? Way::kSealing : Way::kDelivery,
                     .asset = order.asset(),
                     .seller = order.seller(),
                     .party = order.buyer(),
                     .grant = terms.grant(),
                     .listing = order.listing(),
                     .content = content,
                     .purposes = purposes_of(terms, order.purpose())});
}

Verdict may_sell(const ReadView& view, const Context& context, const std::string& code,
                 const wire::AssetRecord& asset, const std::string& seller,
                 const std::string& buyer, std::size_t source_grants_max) {
    if (!context.has(Change::kGateDecidesGiving)) {
        return ownership_tradable(view, context, code, asset, source_grants_max);
    }
    return may_give(view, context,
                    {.way = Way::kSale,
                     .asset = code,
                     .seller = seller,
                     .party = buyer,
                     .source_grants_max = source_grants_max});
}

}  // namespace sanquan::contracts
