#include "contracts/rights/grants/offers.h"

#include <algorithm>

#include "contracts/core/explain.h"
#include "contracts/core/rules.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/tenders/franchises.h"
#include "ledger/model/asset_code.h"

namespace sanquan::contracts {
namespace {

// Nobody sells beside the platform of an exclusive franchise, or under a grant that ended with a franchise.
TimeMs others_offer_until(const ReadView& view, const Context& context, const std::string& asset,
                          const wire::OffersRecord& offers) {
    if (context.has(Change::kFranchisesSucceed)) {
        const auto franchise = exclusive_franchise(view, context, sector_of(asset));
        if (franchise && franchise->record.platform() == context.sender) {
            return {};
        }
        if (share_of(*peek_asset(view, asset), offers.seller()) == 0 &&
            decide_by_grants(view, context, offers.seller(), asset, wire::SUBLICENSE) ==
                Code::kFranchiseRequired) {
            return TimeMs{offers.others_until_ms()};
        }
    }
    return TimeMs{offers.seller() == context.sender ? offers.others_until_ms() : offers.until_ms()};
}

}  // namespace

void note_offer(Overlay& overlay, const Context& context, const std::string& asset,
                const std::string& seller, TimeMs until) {
    if (!context.has(Change::kOffersOutlastProcessing)) {
        return;
    }
    const auto noted = or_blank(peek<tables::Offers>(overlay, asset));
    if (until.value <= (seller == noted->seller() ? noted->until_ms() : noted->others_until_ms())) {
        return;
    }
    wire::OffersRecord offers = *noted;
    if (seller != offers.seller()) {
        offers.set_others_until_ms(std::min(until.value, offers.until_ms()));
    }
    if (until.value > offers.until_ms()) {
        offers.set_seller(seller);
        offers.set_until_ms(until.value);
    }
    store_shared(overlay, keys::offers(asset), std::move(offers));
}

Verdict require_no_other_offer(const ReadView& view, const Context& context,
                               const std::string& asset) {
    const auto offers = peek<tables::Offers>(view, asset);
    if (!offers) {
        return kPass;
    }
    const TimeMs until = others_offer_until(view, context, asset, *offers);
    if (until <= context.time ||
        require_owner_signatures(view, context, load_asset(view, asset)).passed()) {
        return kPass;
    }
    return refuse(Code::kOfferedByOthers, {fact("asset", asset), fact("until", until)},
                  {fact("signature_of", "the owners"),
                   parameter_fact(view, context, Parameter::kOwnersMajority)});
}

}  // namespace sanquan::contracts
