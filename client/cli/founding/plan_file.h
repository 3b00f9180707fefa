// plan.toml: what the founders of a network agree on (docs/operate/create-a-network.md).
#pragma once

#include <string>
#include <vector>

#include "client/cli/founding/network_files.h"
#include "client/cli/founding/network_plan.h"
#include "client/cli/shell/command.h"

namespace sanquan::cli {

// The options that the file stands for; kBadConfig with "FILE:LINE: " and the remedy, kIo, kTooLong.
Result<NetworkOptions> load_plan(const fs::path& file);

// The built-in plan with comments, and with the policy and the strict duties switched on.
Result<std::string> plan_template(std::size_t validators);

// One sentence for each missing role, with its remedy.
std::vector<std::string> plan_warnings(const Context& context, const NetworkPlan& plan);

// A line on how many copies pruned history would have.
std::string archives_text(const Context& context, const NetworkPlan& plan);

}  // namespace sanquan::cli
