#include "client/seller/apis/shown_routes.h"

#include <fmt/core.h>

#include <boost/json/serialize.hpp>
#include <set>
#include <string>
#include <utility>

#include "client/api/requests.h"
#include "client/lib/take_text.h"
#include "client/seller/apis/served_apis.h"
#include "client/seller/storage/samples.h"

namespace sanquan::seller {
namespace {

// SECURITY: one sentence for all reasons, so that a hidden or frozen asset looks like one that does not exist.
tl::unexpected<Error> routes_not_shown() {
    return fail(Code::kForbidden, "the parameters are for those who may read the listing");
}

// On this path a node takes a delivery key for a visitor, so the node itself decides what visitors see.
Result<std::set<std::string>> load_public_route_names(LedgerLink& ledger, const std::string& asset,
                                                      const std::string& id) {
    const auto answer = ledger.get_current(api::GetListing(id));
    if (!answer) {
        SANQUAN_TRY(ledger.check_ready());
        return routes_not_shown();
    }
    const auto listing = answer->listing();
    if (listing.seller() != ledger.seller() || listing.terms().asset() != asset ||
        listing.effective_status() != word_of(api::ListingStatus::kListed)) {
        return routes_not_shown();
    }
    std::set<std::string> names;
    for (const auto& route : listing.calls().routes()) {
        names.insert(route.name());
    }
    return names;
}

// Before its first listing, the offices may not have graded the asset yet.
Status check_ever_listed(LedgerLink& ledger, const std::string& asset) {
    auto request = api::ListServedAssets(ledger.seller()).limit(1).asset(asset);
    std::string cursor;
    do {
        SANQUAN_TRY_ASSIGN(const auto page, ledger.get_current(request.cursor(cursor)));
        if (!page.assets().empty()) {
            return {};
        }
        cursor = page.next_cursor();
    } while (!cursor.empty());
    return routes_not_shown();
}

// The request's time does not matter: whoever could repeat it has seen its answer too.
Status check_member_may_read(const ServerRequest& request, const Chain& chain, LedgerLink& ledger,
                             const std::string& asset) {
    SANQUAN_TRY_ASSIGN(const auto signer,
                       client::verify_download(chain.id, {ledger.seller(), request.target, {}},
                                               request.header("Authorization")));
    AccessQuestion question;
    question.download.asset = asset;
    question.key = signer.key;
    SANQUAN_TRY_ASSIGN(const auto access, ledger.ask(question));
    return access.signer.empty() ? routes_not_shown() : check_ever_listed(ledger, asset);
}

}  // namespace

Result<ServerResponse> answer_routes(const ServerRequest& request,
                                     const std::filesystem::path& folder, const Chain& chain,
                                     LedgerLink& ledger) {
    std::string_view listing = std::string_view(request.target).substr(kRoutesPath.size());
    const std::string asset(client::take_until(listing, "?listing="));
    if (!is_plain_code(asset) || !is_plain_code(listing)) {
        return fail(Code::kBadRequest, "write /v1/routes/ASSET?listing=LISTING");
    }
    const bool is_signed = request.has_header("Authorization");
    std::set<std::string> public_names;
    if (is_signed) {
        SANQUAN_TRY(check_member_may_read(request, chain, ledger, asset));
    } else {
        SANQUAN_TRY_ASSIGN(public_names,
                           load_public_route_names(ledger, asset, std::string(listing)));
    }
    const auto api = load_api_text(folder, asset);
    if (!api) {
        return fail(Code::kApiNotServed);
    }
    SANQUAN_TRY_ASSIGN(RouteGuides stored, load_route_guides(folder, asset));
    RouteGuides shown;
    for (const auto& [name, route] : api->routes) {
        if (is_signed || public_names.contains(name)) {
            shown[name] = std::move(stored[name]);
            shown[name].fit_to(route);
            shown[name].success = api->success_of(name);
        }
    }
    return ServerResponse{200,
                          {{"Content-Type", "application/json"}},
                          boost::json::serialize(route_guides_json(shown))};
}

}  // namespace sanquan::seller
