// A requirement holds "50000 CNY" in minor units, which people would read as yuan.
#pragma once

#include <string>

#include "client/cli/shell/command.h"

namespace sanquan::cli {

// A condition with every amount in minor units.
std::string ledger_condition(const Context& context, const std::string& typed);
// The reverse, which can be typed again.
std::string shown_condition(const Context& context, const std::string& condition);

}  // namespace sanquan::cli
