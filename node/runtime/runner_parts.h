// What the node lends to the consensus loop. Everything that is named here outlives the EffectsRunner.
#pragma once

#include <chrono>
#include <functional>
#include <optional>

#include "ledger/crypto/signing_key.h"
#include "node/executor/executor.h"
#include "node/net/peer_network.h"
#include "node/runtime/vote_recorder.h"
#include "node/verifier/verifier.h"

namespace sanquan::node {

struct RunnerParts {
    Chain chain;
    const SigningKey* vote_key = nullptr;  // none: follow only
    VoteRecorder* recorder = nullptr;      // none: follow only
    Verifier& verifier;
    Executor& executor;
    BlockStore& blocks;
    TxPool& pool;
    PeerNetwork& network;
    std::chrono::milliseconds tick;
    std::chrono::milliseconds drift;  // that proposals' times may be ahead
    std::function<TimeMs()> wall_clock;
    std::optional<Bytes> restart_order;  // catch_up.h
    // A peer asks for a block that is not in memory: answered off the consensus strand, or not at all.
    std::function<void(const PeerInfo&, const BlockDigest&)> serve_stored;
    std::function<void(const Error&)>
        on_failure;  // the node must stop; nothing is signed afterwards
    // False when the workers have no room for the task.
    std::function<bool(std::function<void()>)> post_to_worker = [](const auto&) { return false; };
};

}  // namespace sanquan::node
