#include "client/trade/call/packages.h"

#include <map>
#include <optional>
#include <utility>

#include "client/trade/buy/quote.h"
#include "client/trade/call/deposits.h"
#include "client/trade/call/licence.h"
#include "client/trade/call/meters.h"

namespace sanquan::trade {
namespace {

bool has_calls_left(const Holding& holding, const api::HeldLicence& licence) {
    return holding.runs(licence) && (!licence.has_uses_left() || licence.uses_left() > 0);
}

Result<bool> has_open_meter(Buyer& buyer, const api::HeldLicence& licence) {
    SANQUAN_TRY_ASSIGN(const auto folder,
                       budget_folder(buyer.session, buyer.id(), licence.listing()));
    SANQUAN_TRY_ASSIGN(const CallBudget budget, load_budget(buyer, folder));
    if (budget.meter.empty()) {
        return false;
    }
    SANQUAN_TRY_ASSIGN(const Meter meter, load_meter(buyer, budget.meter));
    return meter.is_open() && meter.order() == licence.order();
}

// The latest listing stands in if all have run out, so that nothing is bought unasked.
Result<std::optional<Offer>> find_held_offer(Buyer& buyer, const Offer& named) {
    SANQUAN_TRY_ASSIGN(const Holding holding, load_holding(buyer, named.terms.asset()));
    std::optional<Offer> latest;
    for (const api::HeldLicence& licence : holding.licences()) {
        if (licence.listing().empty()) {
            continue;
        }
        if (!latest || latest->id != licence.listing()) {
            SANQUAN_TRY_ASSIGN(Offer offer, load_offer(buyer, licence.listing()));
            if (!offer.calls || offer.latest_id() != named.latest_id()) {
                continue;
            }
            latest = std::move(offer);
        }
        SANQUAN_TRY_ASSIGN(const bool is_calling, holding.runs(licence)
                                                      ? has_open_meter(buyer, licence)
                                                      : Result<bool>(false));
        if (is_calling || has_calls_left(holding, licence)) {
            break;
        }
    }
    return latest;
}

// An order's record lacks its reference, so this tries those that the budget knows and those of renewals.
Result<std::map<std::string, std::string>> references_by_order(Buyer& buyer,
                                                               const CallBudget& budget,
                                                               const Holding& holding) {
    std::map<std::string, std::string> references;
    for (const auto& known : budget.licences) {
        SANQUAN_TRY_ASSIGN(const std::string order, find_order(buyer, known.first));
        references[order] = known.first;
    }
    for (const api::HeldLicence& licence : holding.licences()) {
        if (!licence.order().empty()) {
            SANQUAN_TRY_ASSIGN(const RenewalOrder renewal, find_renewal(buyer, licence.order()));
            references[renewal.order] = renewal.reference;
        }
    }
    references.erase("");
    return references;
}

Status settle_renewed_calls(Buyer& buyer, const Renewal& renewal, PurchaseListener& listener,
                            PurchaseReport& report) {
    const PurchaseOptions& options = renewal.purchase;
    std::string id = renewal.order;
    if (id.empty()) {
        report.offer.earlier = options.earlier;
        const Status quoted = complete_quote(buyer, options, options.reference, report.offer);
        listener.on_terms(report.offer, /*is_sealed=*/false);
        SANQUAN_TRY(quoted);
        SANQUAN_TRY(options.order_anyway ? Status() : check_call_service(buyer, report.offer));
        SANQUAN_TRY(listener.confirm_order(report.offer));
        SANQUAN_TRY_ASSIGN(const auto order,
                           make_order(buyer, options, report.offer, options.reference));
        SANQUAN_TRY_ASSIGN(const PlacedOrder placed, place_order(buyer, order));
        id = placed.id;
        report.has_ordered = placed.is_new;
        if (placed.is_new) {
            listener.on_ordered(id);
        }
    }
    SANQUAN_TRY_ASSIGN(report.order, obtain_delivery(buyer, id));
    report.was_settled = report.order.status() == wire::SETTLED;
    return report.was_settled ? Status()
                              : advance_order(buyer, report.order,
                                              settling_operations(report.order), wire::SETTLED);
}

}  // namespace

Result<Offer> choose_call_offer(Buyer& buyer, const std::string& listing,
                                const std::string& reference) {
    SANQUAN_TRY_ASSIGN(Offer named, load_call_offer(buyer, listing));
    if (named.about.successor().empty()) {
        return named;
    }
    if (reference.empty()) {
        SANQUAN_TRY_ASSIGN(auto held, find_held_offer(buyer, named));
        if (held) {
            return *std::move(held);
        }
    }
    const auto order = load_call_order(buyer, listing, reference);
    if (!order && info(order.error().code).group == CodeGroup::kOperating) {
        return tl::unexpected(order.error());
    }
    return order ? Result<Offer>(std::move(named)) : load_successor(buyer, std::move(named));
}

Result<std::string> choose_package(Buyer& buyer, const Offer& offer, const CallBudget& budget,
                                   const std::string& current) {
    SANQUAN_TRY_ASSIGN(const Holding holding, load_holding(buyer, offer.terms.asset()));
    if (holding.licences().size() < 2) {
        return current;
    }
    SANQUAN_TRY_ASSIGN(const std::string order, find_order(buyer, current));
    const auto licence = holding.licence_of(order);
    if (licence.empty() || has_calls_left(holding, licence)) {
        return current;
    }
    SANQUAN_TRY_ASSIGN(const auto references, references_by_order(buyer, budget, holding));
    for (const api::HeldLicence& next : holding.licences()) {
        if (next.listing() == offer.id && has_calls_left(holding, next) &&
            references.contains(next.order())) {
            return references.at(next.order());
        }
    }
    return current;
}

PurchaseReport renew_calls(Buyer& buyer, const Renewal& renewal, PurchaseListener& listener) {
    PurchaseReport report;
    report.reference = renewal.purchase.reference;
    report.offer = renewal.offer;
    report.outcome = settle_renewed_calls(buyer, renewal, listener, report);
    return report;
}

}  // namespace sanquan::trade
