// The owners' share and minimum price of a grant, which the ledger stores beside the grant's own record.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "contracts/rights/grants/rights_query.h"
#include "node/gateway/access/viewer.h"

namespace sanquan::node {

// Adds `owners_basis_points` and `price_min` to `shown`, if the grant has them and the viewer may read them.
// They never change, so the present state also serves questions about the past.
void add_revenue_terms(const StateSnapshot& now, const std::string& grant,
                       const MaybeViewer& viewer, boost::json::object& shown);

// Adds `added_ms` to a licence that has gained time, or `waits` during a stop without an end.
void add_gained_time(const contracts::HeldGrant& grant, boost::json::object& shown);

}  // namespace sanquan::node
