#include "client/trade/buy/quote.h"

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <cstdint>
#include <memory>
#include <utility>

#include "client/api/requests.h"
#include "client/support/answer.h"
#include "client/trade/buy/agreed_price.h"
#include "client/trade/buy/all_pages.h"
#include "client/trade/buy/editions.h"
#include "client/trade/buy/holding.h"
#include "ledger/codec/json_format.h"

namespace sanquan::trade {
namespace {

// A seller whose programs know neither plans nor editions delivers the registered content.
Status take_edition_on_sale(Buyer& buyer, Offer& offer) {
    const auto number = static_cast<std::uint32_t>(offer.about.series().on_sale());
    if (!offer.is_series || number == 0) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const Edition edition, load_edition(buyer, offer.terms.asset(), number));
    if (offer.about.has_plan() || edition.record.size() != 0) {
        offer.content = edition.record.content();
    }
    return {};
}

// What the ledger would answer. Earlier rules do not know renewals, and refuse the whole request.
Result<Code> try_order(Buyer& buyer, const wire::PlaceOrder& order) {
    boost::json::object operation;
    operation["place_order"] = to_json(order);
    boost::json::object dry_run;
    dry_run["sender"] = buyer.id();
    dry_run["operations"].emplace_array().emplace_back(std::move(operation));
    const auto answer =
        api::DryRun::read(buyer.ledger.post(api::DryRunTransaction::kPath, dry_run));
    if (!answer) {
        return info(answer.error().code).group == CodeGroup::kOperating
                   ? tl::unexpected(answer.error())
                   : Result<Code>(answer.error().code);
    }
    const auto results = answer->receipt().results();
    return find_code(results.empty() ? answer->receipt().code() : results.front().code())
        .value_or(Code::kBadAnswer);
}

Status continue_holding(Buyer& buyer, const OrderOptions& options, wire::PlaceOrder order,
                        Offer& offer) {
    SANQUAN_TRY_ASSIGN(const Holding holding, load_holding(buyer, offer.terms.asset()));
    const auto running = holding.licence_of(holding.renews());
    if (!holding.has_time_left()) {
        return {};
    }
    offer.held_until = holding.until();
    if (running.empty() || running.until_ms() <= holding.time.value) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const Code alone, try_order(buyer, order));
    order.set_renews(holding.renews());
    SANQUAN_TRY_ASSIGN(offer.renewing, try_order(buyer, order));
    // What stops both orders, such as a lack of money, is for the real order to report.
    if (offer.renewing == Code::kOk || offer.renewing == alone) {
        offer.renews = holding.renews();
        offer.held_until = TimeMs{running.until_ms()};
        return {};
    }
    // Uses add up even if the terms run side by side.
    return options.must_renew && !counted_uses(offer.terms)
               ? buyer.stop(Code::kNotRenewable, BuyObstacle::kWouldOverlap, {.offer = &offer})
               : Status();
}

}  // namespace

Result<Offer> load_successor(Buyer& buyer, Offer offer) {
    if (offer.about.successor().empty()) {
        return offer;
    }
    SANQUAN_TRY_ASSIGN(Offer successor, load_offer(buyer, offer.about.successor()));
    // Calls and a file are bought by different commands.
    if (successor.calls.has_value() != offer.calls.has_value()) {
        return offer;
    }
    successor.earlier = std::make_shared<const Offer>(std::move(offer));
    return successor;
}

Status complete_quote(Buyer& buyer, const OrderOptions& options, const std::string& reference,
                      Offer& offer) {
    SANQUAN_TRY_ASSIGN(offer, load_agreed_offer(buyer, offer));
    SANQUAN_TRY(take_edition_on_sale(buyer, offer));
    SANQUAN_TRY_ASSIGN(auto order, make_order(buyer, options, offer, reference));
    return continue_holding(buyer, options, std::move(order), offer);
}

Result<std::vector<Offer>> load_plans(Buyer& buyer, const std::string& asset) {
    auto request = api::ListListings().open(true);
    request.require("asset", asset);
    SANQUAN_TRY_ASSIGN(const auto listings,
                       load_all_pages(buyer, request, &api::ListingPage::listings));
    std::vector<Offer> plans;
    for (const auto& listing : listings) {
        SANQUAN_TRY_ASSIGN(plans.emplace_back(), load_offer(buyer, listing.id()));
    }
    return plans;
}

}  // namespace sanquan::trade
