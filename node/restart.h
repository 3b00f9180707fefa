// Starting a halted ledger again: what the operator of a stopped node asks of it (contracts/governance/restart.h).
//
// More validators have lost their vote logs than the ledger tolerates. On each node that still has its data the operator asks
// for its restart point; the leading group signs an order that names the latest one; every validator starts with that order.
// Others follow once the validators whom it names have certified a block.
#pragma once

#include <filesystem>
#include <map>
#include <string>

#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "ledger/codec/operations_party.pb.h"

namespace sanquan::node {

// Where a stopped node's ledger ends: the last block that it knows to be final or has voted to make final, since the votes of
// the others may be lost. Among several nodes' points the latest epoch counts, and within it the highest view; if two name the
// same view, the higher block. One that was still fetching blocks knows a later view than its own block's, and goes after any that
// has a higher block.
struct RestartPoint {
    Epoch epoch;
    View view;  // in which the block became final or was voted for, which may be later than its own
    Height height;
    BlockDigest block;
    bool was_fetching = false;  // more was final than the node has
    wire::RestartLedger
        order;  // to be signed: the validators of that epoch go on, some of them with fresh keys
};

// Vote keys, or TLS keys, by the names of their nodes.
using FreshKeys = std::map<std::string, wire::KeyRegistration>;

// A signed transaction in the form of `sanquan sign --out`; kIo, kBadHex.
Result<Bytes> load_restart_order(const std::filesystem::path& file);

}  // namespace sanquan::node
