#include "contracts/market/listings/call_offer.h"

#include <algorithm>
#include <set>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/market/market_rules.h"
#include "contracts/odrl/odrl.h"
#include "ledger/model/meter_keys.h"
#include "ledger/model/meter_messages.h"

namespace sanquan::contracts {
namespace {

constexpr int kCallRoutesMax = 32;
constexpr std::size_t kRouteNameBytesMax = 64;
constexpr std::size_t kRouteAboutBytesMax = 200;
constexpr std::uint32_t kPerCallsMax = 1'000'000;
constexpr std::uint32_t kCallWindowMax = 100'000;

Verdict invalid_call_offer(std::string_view field, std::string_view allowed) {
    return refuse(Code::kCallOfferInvalid, {fact("field", field)}, {fact("allowed", allowed)});
}

// SECURITY: a name goes into paths and printed commands as it is, and cannot be taken for an address or an option.
bool is_route_name(std::string_view name) {
    return !name.empty() && name.size() <= kRouteNameBytesMax && name.front() != '-' &&
           name.front() != '_' && std::ranges::all_of(name, [](char c) {
               return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '_';
           });
}

Verdict check_call_routes(const wire::CallOffer& offer) {
    if (offer.routes().empty() || offer.routes_size() > kCallRoutesMax) {
        return invalid_call_offer("calls.routes", "1 to 32 routes");
    }
    std::set<std::string_view> names;
    for (const wire::CallRoute& route : offer.routes()) {
        if (!is_route_name(route.name()) || !names.insert(route.name()).second) {
            return invalid_call_offer("calls.routes.name", "a-z, 0-9, - and _; each name once");
        }
        if (route.method() != "GET" && route.method() != "POST") {
            return invalid_call_offer("calls.routes.method", "GET or POST");
        }
        SANQUAN_TRY_PASS(
            check_optional_name("calls.routes.about", route.about(), kRouteAboutBytesMax));
    }
    return kPass;
}

}  // namespace

Verdict check_call_offer(const wire::CreateListing& listing) {
    if (!listing.has_calls()) {
        return kPass;
    }
    const wire::CallOffer& offer = listing.calls();
    SANQUAN_TRY_PASS(check_call_routes(offer));
    if (offer.window() == 0 || offer.window() > kCallWindowMax) {
        return invalid_call_offer("calls.window", "1 to 100000");
    }
    if (offer.has_price() != (offer.per_calls() != 0) || offer.per_calls() > kPerCallsMax) {
        return invalid_call_offer("calls.per_calls", "1 to 1000000 with a price, 0 without");
    }
    // Each grant that names a fee is paid that fee, which a meter with its one price cannot do.
    if (has_operand(listing.constraints(), "payAmount")) {
        return invalid_call_offer("constraints", "no payAmount");
    }
    if (!offer.has_price()) {
        return kPass;
    }
    SANQUAN_TRY_PASS(check_price(offer.price()));
    const Result<Amount> one = cost_of_calls(offer, 1);
    return one ? kPass : refuse(one.error(), "calls.price");
}

void store_call_offer(Overlay& overlay, wire::ListingRecord& listing) {
    if (listing.terms().has_calls()) {
        store(overlay, keys::call_offer(listing.id()), listing.terms().calls());
        listing.mutable_terms()->clear_calls();
    }
}

}  // namespace sanquan::contracts
