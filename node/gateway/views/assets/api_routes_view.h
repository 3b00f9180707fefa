// The routes of an API as its reviewers see them. Only members may read them.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "contracts/core/contract.h"

namespace sanquan::node {

// Adds `api_routes` and `routes_seen` if routes are stated. A reader that `sells_calls` gets an empty list if they should be.
void add_api_routes(const ReadView& view, const contracts::BlockContext& block,
                    const std::string& code, boost::json::object& body, bool sells_calls = false);

// Adds `route_targets`, by which the seller's service knows what it may forward.
void add_route_targets(const ReadView& view, const contracts::BlockContext& block,
                       const std::string& code, const std::string& seller,
                       boost::json::object& meter);

}  // namespace sanquan::node
