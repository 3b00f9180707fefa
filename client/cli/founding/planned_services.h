// The portal and the host that a plan names. Genesis holds neither, so a running network can add them to its plan.
#pragma once

#include <string>

#include "client/cli/founding/network_plan.h"

namespace sanquan::cli {

class PlanTable;

// Reads [portal] and [host], once the plan has its organisations and nodes. Mistakes go to the table.
void read_planned_services(const PlanTable& root, NetworkPlan& plan);

// The settings of the plan's portal, which runs behind a web server on its own machine.
std::string planned_portal_toml(const NetworkPlan& plan);

}  // namespace sanquan::cli
