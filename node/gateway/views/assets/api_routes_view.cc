#include "node/gateway/views/assets/api_routes_view.h"

#include <boost/json/array.hpp>
#include <string_view>
#include <utility>

#include "contracts/policy/api_routes.h"
#include "contracts/policy/statements.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/grants/rights_query.h"

namespace sanquan::node {
namespace {

boost::json::object stated_route_json(const wire::AssetRecord& asset,
                                      const wire::StatementRecord& route) {
    boost::json::object shown{{"statement", route.id()},
                              {"seller", route.signer()},
                              {"reviewed", contracts::is_route_reviewed(asset, route)}};
    for (const std::string_view field :
         {"name", "method", "target", "about", "parameters", "answer"}) {
        // A long text is signed in pieces.
        std::string whole;
        for (const wire::Fact& value : route.terms().values()) {
            whole += value.name() == field ? value.value() : "";
        }
        shown[field] = whole;
    }
    return shown;
}

}  // namespace

void add_api_routes(const ReadView& view, const contracts::BlockContext& block,
                    const std::string& code, boost::json::object& body, bool sells_calls) {
    const contracts::Context now = contracts::question_context(block);
    boost::json::array shown;
    for (const wire::StatementRecord& route : contracts::stated_routes(view, now, code)) {
        shown.push_back(stated_route_json(*contracts::peek_asset(view, code), route));
    }
    if (!shown.empty() || (sells_calls && contracts::knows_api_routes(view, now) &&
                           contracts::holds_closed_public_data(view, now, code))) {
        body["api_routes"] = std::move(shown);
        body["routes_seen"] = contracts::present_routes_as_seen(view, now, code).hex();
    }
}

void add_route_targets(const ReadView& view, const contracts::BlockContext& block,
                       const std::string& code, const std::string& seller,
                       boost::json::object& meter) {
    boost::json::object targets;
    for (const auto& route :
         contracts::stated_routes(view, contracts::question_context(block), code)) {
        if (route.signer() == seller) {
            targets[route.key()] =
                contracts::is_route_reviewed(*contracts::peek_asset(view, code), route)
                    ? contracts::statement_value(route.terms(), "target")
                    : "";
        }
    }
    if (!targets.empty()) {
        meter["route_targets"] = std::move(targets);
    }
}

}  // namespace sanquan::node
