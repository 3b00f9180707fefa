#include "client/trade/buy/renewal.h"

#include <algorithm>
#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

#include "client/trade/buy/agreed_price.h"
#include "client/trade/buy/quote.h"

namespace sanquan::trade {
namespace {

// A command that was killed is normally run again within this time.
constexpr std::uint64_t kRepeatedRenewalMs = 3'600'000;

// The holding's latest order, if it is a renewal that the buyer has had no use of yet.
Result<RenewalOrder> find_unused_renewal(Buyer& buyer, const Holding& holding, const Order& latest,
                                         const Offer& bought) {
    const auto licence = holding.licence_of(latest.id());
    std::string before = latest.shown.holding().renews();
    for (auto left = holding.licences().size(); left > 0 && before.empty(); --left) {
        const std::string order = holding.licences()[left - 1].order();
        before = order == latest.id() ? "" : order;
    }
    if (licence.empty() || licence.until_ms() <= holding.time.value || before.empty()) {
        return RenewalOrder();
    }
    const bool is_unused =
        licence.has_uses_left()
            ? licence.uses_left() == counted_uses(bought.terms)
            : holding.time.value < std::max(latest.record.settled_ms() + kRepeatedRenewalMs,
                                            latest.shown.holding().begins_ms());
    SANQUAN_TRY_ASSIGN(const RenewalOrder renewal, find_renewal(buyer, before));
    return is_unused && renewal.order == latest.id() ? renewal : RenewalOrder();
}

Result<RenewalOrder> find_renewal_order(Buyer& buyer, const Holding& holding,
                                        const RenewalOptions& options, const Order& latest,
                                        const Offer& bought) {
    if (!options.reference.empty()) {
        SANQUAN_TRY_ASSIGN(std::string order, find_order(buyer, options.reference));
        return RenewalOrder{options.reference, std::move(order)};
    }
    SANQUAN_TRY_ASSIGN(RenewalOrder next, find_renewal(buyer, latest.id()));
    const bool is_other_plan =
        !options.plan.empty() && options.plan != bought.id && options.plan != bought.plan.name();
    if (!next.order.empty() || options.is_due || is_other_plan) {
        return next;
    }
    SANQUAN_TRY_ASSIGN(const RenewalOrder unused,
                       find_unused_renewal(buyer, holding, latest, bought));
    return unused.order.empty() ? next : unused;
}

Result<Offer> choose_plan(Buyer& buyer, const Holding& holding, const std::string& name) {
    SANQUAN_TRY_ASSIGN(Offer same, load_offer(buyer, holding.listing()));
    const auto fits = [&same](const Offer& offer) {
        return offer.ordering == Code::kOk && !offer.plan.trial() && offer.seller == same.seller &&
               offer.calls.has_value() == same.calls.has_value();
    };
    if (fits(same) && (name.empty() || name == same.plan.name())) {
        return same;
    }
    SANQUAN_TRY_ASSIGN(std::vector<Offer> plans, load_plans(buyer, holding.asset()));
    std::erase_if(plans, [&](const Offer& offer) { return !fits(offer); });
    std::vector<Offer> named = plans;
    std::erase_if(named, [&](const Offer& offer) {
        return offer.id != name && offer.plan.name() != (name.empty() ? same.plan.name() : name);
    });
    const std::vector<Offer>& found = named.empty() && name.empty() ? plans : named;
    if (found.size() == 1) {
        return found.front();
    }
    return buyer.stop(Code::kNoPlanOnSale, BuyObstacle::kChoosePlan,
                      {.subject = holding.asset(), .plans = &plans});
}

}  // namespace

Result<Renewal> plan_renewal(Buyer& buyer, const Holding& holding, const RenewalOptions& options) {
    SANQUAN_TRY_ASSIGN(const Order latest, load_order(buyer, holding.renews()));
    SANQUAN_TRY_ASSIGN(const Offer bought, load_offer(buyer, latest.record.listing()));
    SANQUAN_TRY_ASSIGN(const RenewalOrder found,
                       find_renewal_order(buyer, holding, options, latest, bought));
    Renewal renewal{static_cast<const PurchaseOptions&>(options), {}, found.order};
    PurchaseOptions& purchase = renewal.purchase;
    purchase.reference = found.reference;
    purchase.must_renew = true;
    if (found.order.empty()) {
        SANQUAN_TRY_ASSIGN(renewal.offer, choose_plan(buyer, holding, options.plan));
    } else {
        SANQUAN_TRY_ASSIGN(const Order placed, load_order(buyer, found.order));
        if (placed.record.asset() != holding.asset() || placed.buys_ownership()) {
            return buyer.stop(Code::kReferenceUsed, BuyObstacle::kReferenceTaken, {placed.id()});
        }
        SANQUAN_TRY_ASSIGN(renewal.offer, load_offer(buyer, placed.record.listing()));
    }
    purchase.listing = renewal.offer.id;
    // Whoever names another plan has chosen its price.
    if (options.plan.empty() || renewal.offer.id == holding.listing()) {
        purchase.earlier = std::make_shared<const Offer>(offer_as_ordered(bought, latest));
    }
    const auto& offered = renewal.offer.terms.purposes();
    if (purchase.purpose.empty() &&
        (offered.empty() || std::ranges::find(offered, latest.record.purpose()) != offered.end())) {
        purchase.purpose = latest.record.purpose();
    }
    return renewal;
}

}  // namespace sanquan::trade
