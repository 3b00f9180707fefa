// Why a node of this machine does not answer, and the command that helps.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "client/cli/health/doctor.h"
#include "client/cli/processes/node_toml.h"

namespace sanquan::cli {

// `name` is that of the node's folder, and `silent` is the node among `states`.
Finding explain_silence(const std::filesystem::path& directory, const std::string& name,
                        const LocalNode& node, const NodeState& silent,
                        const std::vector<NodeState>& states);

}  // namespace sanquan::cli
