// The reasons to refuse that lie with the seller and its offer.
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/gate/reasons.h"
#include "contracts/money/meter_records.h"
#include "contracts/policy/trade_stops.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/revenue/minimum_call_price.h"
#include "contracts/rights/revenue/revenue_terms.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/state_keys.h"
#include "ledger/model/stop_keys.h"

namespace sanquan::contracts::gate {
namespace {

Verdict check_statements_against(const Question& question, const std::string& seller) {
    return may_have_statements(question, keys::organisation_stop_watch(seller))
               ? require_no_trade_stop(own_trade_stops(question.view, question.context,
                                                       question.giving.asset, seller))
               : kPass;
}

}  // namespace

// An owner without keys is paid like any other, so only a freeze counts.
Verdict check_seller_frozen(const Question& question) {
    if (question.giving.seller.empty()) {
        return kPass;  // a frozen owner cannot sign the sale
    }
    const Verdict verdict = require_active(question.view, question.context, question.giving.seller);
    return verdict.refused() && verdict.refusal().code == Code::kPartyFrozen ? verdict : kPass;
}

Verdict check_listing_barred(const Question& question) {
    if (question.giving.listing.empty()) {
        return kPass;
    }
    const Bytes key = keys::listing(question.giving.listing);
    if (peek_existing<wire::ListingRecord>(question.view, key)->status() == wire::LISTING_REVOKED) {
        return refuse(Code::kListingStatus,
                      {fact("listing.status", wire::ListingStatus_Name(wire::LISTING_REVOKED))});
    }
    return require_not_frozen(question.view, question.context, key);
}

Verdict check_franchise(const Question& question) {
    return require_franchise(question.view, question.context, sector_of(question.giving.asset),
                             question.giving.seller);
}

// A grant's holder and actions never change, so after the listing or the licence it need only be in force.
Verdict check_sellers_right(const Question& question) {
    const ReadView& view = question.view;
    const Context& context = question.context;
    const Giving& giving = question.giving;
    if (giving.way == Way::kListing || giving.way == Way::kOrder ||
        giving.way == Way::kPricedLicence) {
        SANQUAN_TRY_PASS(require_no_judge(view, context, giving.asset, giving.seller));
    }
    if (giving.way != Way::kListing) {
        return giving.grant.empty() ? kPass
                                    : chain_in_force(view, context, term_chain(view, giving.grant));
    }
    SANQUAN_TRY_PASS(
        may_act_under(view, context, giving.grant, giving.seller, giving.asset, wire::LIST,
                      giving.is_exclusive ? Exclusivity::kExclusive : Exclusivity::kAny));
    return may_act_under(view, context, giving.grant, giving.seller, giving.asset, wire::PRICE);
}

Verdict check_minimum_price(const Question& question) {
    const Giving& giving = question.giving;
    if (giving.price == nullptr) {
        return kPass;
    }
    const ReadView& view = question.view;
    SANQUAN_TRY_PASS(require_minimum_price(
        royalty_sources_of(view, giving.asset, std::string(giving.grant)), *giving.price));
    const auto calls = giving.listing.empty() ? nullptr : find_call_offer(view, giving.listing);
    return calls ? require_minimum_call_price(view,
                                              *peek_existing<tables::Listing>(view, giving.listing),
                                              *calls, *giving.price)
                 : kPass;
}

Verdict check_seller_statements(const Question& question) {
    if (!question.statements_can_stop) {
        return kPass;
    }
    if (!question.giving.seller.empty()) {
        return check_statements_against(question, question.giving.seller);
    }
    for (const wire::OwnershipShare& owner : question.asset.owners()) {
        if (owner.organisation() != question.giving.party) {
            SANQUAN_TRY_PASS(check_statements_against(question, owner.organisation()));
        }
    }
    return kPass;
}

}  // namespace sanquan::contracts::gate
