// Alerts as cases: newest first, counted, and with what the supervisors decided (docs/reference/cases.md).
#pragma once

#include "node/gateway/routes/routes.h"

namespace sanquan::node {

void add_alert_case_routes(Router& router, const RouteContextPtr& context);

}  // namespace sanquan::node
