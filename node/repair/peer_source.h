// Another node as a source of blocks. No message says which blocks a node has, so they are found by asking for them.
#pragma once

#include "ledger/model/chain.h"
#include "node/repair/peer_line.h"
#include "node/repair/source.h"

namespace sanquan::node {

// Finds where the peer's blocks begin and end. Between these it asks for each one outside `known`, to find what damage has taken.
std::unique_ptr<RepairSource> make_peer_source(const Chain& chain, std::shared_ptr<PeerLine> line,
                                               const std::string& name, const HeightSet& known,
                                               const RepairProgress& progress);

}  // namespace sanquan::node
