// The nodes that the ledger lists, as GET /v1/nodes tells them, and whether one of them is up to date.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "client/cli/shell/command.h"
#include "client/lib/ledger_client.h"
#include "ledger/base/result.h"
#include "ledger/codec/operations_party.pb.h"

namespace sanquan::cli {

struct ListedNode {
    std::string name;
    std::string organisation;
    std::string
        address;  // HOST:PORT of its peer port; empty: as configured, or it dials the others
    std::uint64_t ready_height = 0;  // last report of its organisation; 0: none
    bool has_vote_key = false;
    bool removed = false;
    bool validator_now = false;
    bool validator_next = false;
    std::vector<std::string> tls_pins = {};  // oldest first
};

struct NodeRegister {
    std::uint64_t height = 0;  // of the state that it was read from
    std::vector<ListedNode> nodes;

    // nullptr: the ledger does not know the name.
    [[nodiscard]] const ListedNode* find(const std::string& name) const;
};

Result<NodeRegister> read_node_register(client::LedgerClient& ledger);

// Fills in height and state root as the node itself answers them, once another node of the profile has said the same of
// that height. kBadProfile (the profile does not know the node), kDiverged, and why the node or all others do not answer.
Status observe_readiness(Context& context, wire::ReportReadiness& report);

}  // namespace sanquan::cli
