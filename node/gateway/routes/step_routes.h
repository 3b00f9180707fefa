// The steps from an asset to its first sale, and each organisation's part of them.
#pragma once

#include "node/gateway/routes/routes.h"

namespace sanquan::node {

void add_step_routes(Router& router, const RouteContextPtr& context);

}  // namespace sanquan::node
