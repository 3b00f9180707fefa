#include "contracts/policy/api_routes.h"

#include <algorithm>
#include <utility>

#include "contracts/core/explain.h"
#include "contracts/core/rows.h"
#include "contracts/policy/provision.h"
#include "contracts/policy/statements.h"
#include "contracts/rights/as_seen.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/content/content_ties.h"
#include "contracts/rights/sources.h"
#include "ledger/model/api_route.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

std::vector<std::string> route_statement_ids(const ReadView& view, const Context& context,
                                             const std::string& code) {
    std::vector<std::string> ids;
    if (knows_api_routes(view, context)) {
        const Bytes subject = keys::asset(code);
        for (const auto& mark : live_statements(view, context.time, {kApiRouteForm, subject})) {
            ids.push_back(mark.id());
        }
    }
    return ids;
}

}  // namespace

bool knows_api_routes(const ReadView& view, const Context& context) {
    return context.has(Change::kRoutesAreReviewed) &&
           !is_own_form(view, context.height, kApiRouteForm);
}

std::vector<wire::StatementRecord> stated_routes(const ReadView& view, const Context& context,
                                                 const std::string& code) {
    std::vector<wire::StatementRecord> routes;
    for (const std::string& id : route_statement_ids(view, context, code)) {
        if (auto route = find_statement(view, id)) {
            routes.push_back(*std::move(route));
        }
    }
    return routes;
}

Digest present_routes_as_seen(const ReadView& view, const Context& context,
                              const std::string& code) {
    return routes_as_seen(context.chain, present_as_seen(view, context.chain, code),
                          route_statement_ids(view, context, code));
}

// The statement ended every earlier review, so one that lasts longer was given after it.
bool is_route_reviewed(const wire::AssetRecord& asset, const wire::StatementRecord& route) {
    return find_review(asset, wire::SECRECY) != nullptr &&
           std::ranges::all_of(asset.reviews(), [&](const wire::ReviewMark& review) {
               // Nobody may be asked to repeat these, so a route cannot wait for them.
               const bool is_optional =
                   review.kind() == wire::ETHICS ||
                   (review.kind() == wire::SECURITY_REVIEW && asset.level() == wire::GENERAL);
               return is_optional || review.valid_until_ms() > route.made_ms();
           });
}

bool holds_closed_public_data(const ReadView& view, const Context& context,
                              const std::string& code) {
    const auto is_closed = [&](const std::string& one) {
        return (peek_asset(view, one)->source_class() <= wire::PUBLIC_DATA ||
                is_also_public_data(view, context, one)) &&
               !is_open_data(view, context, one);
    };
    return is_closed(code) || (peek_asset(view, code)->derived() &&
                               std::ranges::any_of(sources_of_asset(view, code), is_closed,
                                                   &wire::AggregationInput::asset));
}

Verdict require_stated_routes(const ReadView& view, const Context& context,
                              const wire::CreateListing& listing) {
    const auto stated = stated_routes(view, context, listing.asset());
    for (const wire::CallRoute& offered : listing.calls().routes()) {
        const auto is_same = [&](const wire::StatementRecord& route) {
            return route.signer() == context.sender && route.key() == offered.name() &&
                   statement_value(route.terms(), "method") == offered.method();
        };
        if (!stated.empty() && std::ranges::none_of(stated, is_same)) {
            return refuse(Code::kRouteNotReviewed, {fact("name", offered.name())},
                          {fact("form", kApiRouteForm)});
        }
    }
    return kPass;
}

}  // namespace sanquan::contracts
