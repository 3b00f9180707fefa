// The year's report as a printable page, and the parts that other routes lend to it. Runs on a report thread.
#pragma once

#include "node/gateway/routes/routes.h"
#include "node/gateway/views/tables/table_answer.h"
#include "node/reports/reports.h"

namespace sanquan::node {

using Report = Result<journal::Tables> (*)(const reports::Source&, const reports::Options&);

// What the report's own route would show. Adds its cost to `work`.
Result<Sheet> load_report(const RouteContext& context, const Call& call, const Viewer& viewer,
                          Report report, double& work);

// A row with only the rule for each alert of the call's period; kForbidden.
Result<Sheet> load_alert_rules(const RouteContext& context, const Call& call, const Viewer& viewer);

void add_year_route(Router& router, const RouteContextPtr& context);

}  // namespace sanquan::node
