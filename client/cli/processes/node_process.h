// Starts and stops node processes of a network folder: pid files, logs, waiting with a deadline.
#pragma once

#include <chrono>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "client/cli/processes/background.h"
#include "client/lib/profile.h"
#include "ledger/base/result.h"

namespace sanquan::cli {

namespace fs = std::filesystem;

// Names of the nodes that have a node.toml below DIR/nodes, in order.
std::vector<std::string> nodes_of(const fs::path& directory);

// Runs `sanquan-node init` for a node of the folder: makes data directory and vote log, once.
// `flag`: --joining or --after-loss, for a validator that needs it. kIo with its output.
Status initialise_node(const fs::path& directory, const std::string& name,
                       const std::string& flag = "");

// The process id of the node, while it runs.
std::optional<int> running_pid(const fs::path& directory, const std::string& name);

// The processes that run the node with this configuration, whoever started them.
std::vector<int> processes_of(const fs::path& configuration);

// In node.log, this line stands before the output of each start.
inline constexpr std::string_view kStartLine = "Starting by `sanquan network start`\n";

// Starts the node in a session of its own, with node.log as its output; nothing when it runs
// already. kIo; kDirectoryLocked when it runs since before node.toml was changed.
Status start_node(const fs::path& directory, const std::string& name);

// By node, taken before a start, so that a failure shows only the lines of that start.
using LogSizes = std::map<std::string, std::size_t>;
LogSizes log_sizes(const fs::path& directory, const std::vector<std::string>& names);

// kIo if the node has ended, with the end of what its log holds beyond `log_size`.
Status check_not_exited(const fs::path& directory, const std::string& name, std::size_t log_size);

// Sends SIGTERM and waits; the number of nodes that ended. kTimeout names those that did not.
Result<std::size_t> stop_nodes(const fs::path& directory, const std::vector<std::string>& names,
                               std::chrono::seconds deadline);

}  // namespace sanquan::cli
