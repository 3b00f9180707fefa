// What the background check of this process (node/scrub) has found, for status, metrics and whoever must not vouch for
// damaged data. Thread-safe.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "ledger/base/ids.h"

namespace sanquan {

struct CheckReport {
    bool is_enabled = false;
    TimeMs last_pass;            // when the last complete pass ended; 0 before the first
    std::uint64_t repaired = 0;  // files, since the process began
    // By path within the data directory: why the node cannot repair the file, or nothing while it tries.
    std::map<std::string, std::string> damaged;
};

CheckReport check_report();
void set_check_report(CheckReport report);

}  // namespace sanquan
