// The wait of `sanquan network start`, which says why a node is silent as soon as that is known.
#pragma once

#include <chrono>
#include <vector>

#include "client/cli/processes/node_process.h"
#include "client/cli/queries/node_status.h"
#include "client/lib/profile.h"

namespace sanquan::cli {

// The answers of the started nodes. kIo with the end of the log of one that has ended; kDeviceLocked, which only a person
// can mend; kTimeout. An address or a device may still come, so the wait for those goes on.
Result<std::vector<NodeState>> wait_until_all_answer(const Context& context,
                                                     const fs::path& directory,
                                                     const client::Profile& profile,
                                                     const LogSizes& started,
                                                     std::chrono::seconds deadline);

}  // namespace sanquan::cli
