// The routes that sellers have shown to the reviewing offices (docs/reference/apis.md). The asset exists. Pure.
#pragma once

#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::contracts {

// Whether a statement api-route has its default meaning.
bool knows_api_routes(const ReadView& view, const Context& context);

// Oldest first.
std::vector<wire::StatementRecord> stated_routes(const ReadView& view, const Context& context,
                                                 const std::string& code);

// What a review names in `seen` to cover these routes too.
Digest present_routes_as_seen(const ReadView& view, const Context& context,
                              const std::string& code);

// Whether the offices have reviewed the asset since the route was stated.
bool is_route_reviewed(const wire::AssetRecord& asset, const wire::StatementRecord& route);

// Whether the asset or one of its sources is public data that is not open.
bool holds_closed_public_data(const ReadView& view, const Context& context,
                              const std::string& code);

// Once an asset has stated routes, the sender can offer only its own among them. kRouteNotReviewed.
Verdict require_stated_routes(const ReadView& view, const Context& context,
                              const wire::CreateListing& listing);

}  // namespace sanquan::contracts
