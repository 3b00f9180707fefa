// What a valid plan's network could not do, because no founder holds a role that a trade needs.
#pragma once

#include <string>
#include <vector>

#include "client/cli/founding/network_plan.h"
#include "client/cli/shell/command.h"

namespace sanquan::cli {

// One sentence for each missing role, with its remedy.
std::vector<std::string> plan_warnings(const Context& context, const NetworkPlan& plan);

}  // namespace sanquan::cli
