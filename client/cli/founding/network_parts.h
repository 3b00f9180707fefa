// A network of several machines: each organisation makes its keys and a public part, and genesis is assembled from the
// parts. A node that comes later has a part too, with which the leading group admits it.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "client/cli/founding/network_files.h"
#include "ledger/base/result.h"

namespace sanquan::cli {

struct PartOptions {
    fs::path directory;
    std::string organisation;
    std::string node;  // its node's name; empty: it runs none
    bool audit = false;
    std::string host;
    std::uint16_t peer_port = 0;
    std::uint16_t client_port = 0;
    std::optional<Chain>
        chain;  // of the running network that the node joins; none: a part for genesis
    std::optional<NetworkPlan> plan = {};  // a written one
    Suite suite = Suite::kStandard;
    KeyChoice keys = {};
};

// Takes the organisation's id, its node and the node's address from a written plan; kBadRequest.
Status follow_plan(const NetworkPlan& plan, PartOptions& options);

// Makes the node's keys, and the organisation's signing key where there is none yet, below `directory` and writes a
// part file: public keys, addresses, and a signature of the organisation over them. kBadRequest, kIo, and what a
// device refuses. Answers the part's file.
Result<fs::path> create_part(const PartOptions& options);

// Checks the parts (signatures, one per node or other organisation of the plan) and writes genesis.bin and
// client.toml into `options.directory`. Organisations without a node are among the parts too.
// kBadRequest, kRegionUnknown, kSigInvalid, kGenesisInvalid.
Result<client::Profile> assemble_network(const NetworkOptions& options,
                                         const std::vector<fs::path>& parts);

}  // namespace sanquan::cli
