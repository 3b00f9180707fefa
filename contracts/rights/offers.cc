#include "contracts/rights/offers.h"

#include <algorithm>

#include "contracts/core/explain.h"
#include "contracts/core/rules.h"
#include "contracts/rights/asset_records.h"

namespace sanquan::contracts {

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
    const TimeMs until{offers->seller() == context.sender ? offers->others_until_ms()
                                                          : offers->until_ms()};
    if (until <= context.time ||
        require_owner_signatures(view, context, load_asset(view, asset)).passed()) {
        return kPass;
    }
    return refuse(Code::kOfferedByOthers, {fact("asset", asset), fact("until", until)},
                  {fact("signature_of", "the owners"),
                   parameter_fact(view, context, Parameter::kOwnersMajority)});
}

}  // namespace sanquan::contracts
