// Names the failing device of a node that cannot say so itself, because no handshake succeeds without its TLS key.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "client/cli/processes/last_run.h"
#include "client/cli/queries/node_status.h"

namespace sanquan::cli {

// `silence` is what asking the node led to. The exact code comes from `run`; without a log, it is kDeviceFailed.
std::optional<Code> device_behind(const std::string& silence, const LastRun& run);

// Sets `device_fault` and `failure` of each such node. `directory` holds the nodes of this machine.
void name_failing_devices(const Context& context, const std::filesystem::path& directory,
                          std::vector<NodeState>& states);

}  // namespace sanquan::cli
