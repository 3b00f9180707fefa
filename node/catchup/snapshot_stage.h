// The snapshot that a node is fetching: in a folder beside the stores until it takes their place (D13).
//
//   join/outline      what the validators certified, and the state's outline: begun
//   join/state, join/blocks   what has come so far
//   join/complete     all of it is here and checked: the next opening of the node puts it in place
//
// Nothing is stored that was not checked before. A crash leaves what resume() goes on with, or nothing; the node's own
// stores stay whole until install_snapshot(). Belongs to one strand.
#pragma once

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "ledger/store/block_import.h"
#include "ledger/store/state_import.h"
#include "node/net/peer_message.h"
#include "node/verifier/verifier.h"

namespace sanquan::node {

// What the validators said about the block that a snapshot follows.
struct SnapshotAnchor {
    BlockHeader next;  // of the block after it: names the block, its result and the history
    consensus::Certificate finalization;  // of the block itself
    // After epoch 0: knows the latest validators of the trust file. The node's own verifier must not learn them, since it
    // keeps few epochs and may still have to check the blocks from genesis.
    std::shared_ptr<Verifier> verifier;
    std::vector<std::pair<Bytes, Bytes>> epoch_ends;  // entries for the block store
    [[nodiscard]] Verifier& verifier_or(Verifier& own) const { return verifier ? *verifier : own; }
    [[nodiscard]] Height height() const { return Height{next.height.value - 1}; }
};

// Of a message with headers: whether its outline's root is certified. kBlockInvalid, kCertificateInvalid, kUnknownKey,
// kStateMismatch, and what decoding refuses.
Result<SnapshotAnchor> check_anchor(const Chain& chain, Verifier& verifier,
                                    const SnapshotMessage& message);

// The outline that the message begins, without its twigs.
StateOutline outline_of(const SnapshotMessage& message);

struct StageParts {
    Env& env;
    std::string data_directory;
    Chain chain;
    Bytes genesis;  // the file
    Verifier& verifier;
    std::uint64_t window_ms = 0;  // blocks so much older than the snapshot are left out
};

class SnapshotStage {
  public:
    // Forgets what is there and begins; `front` has passed check_anchor(), `outline` leads to it. kIo.
    static Result<std::unique_ptr<SnapshotStage>> begin(const StageParts& parts,
                                                        const SnapshotMessage& front,
                                                        StateOutline outline);
    // Goes on with what is there; kNotFound when nothing is, kCorrupt, kIo.
    static Result<std::unique_ptr<SnapshotStage>> resume(const StageParts& parts);

    [[nodiscard]] Height height() const { return anchor_.height(); }
    [[nodiscard]] StateImport& state() { return *state_; }
    // The last block that is missing below the others; nothing when they reach back far enough.
    [[nodiscard]] std::optional<Height> next_past() const;
    // Takes the blocks up to next_past(). kBlockInvalid, and what decoding refuses: the peer's fault. kIo, kCorrupt.
    Status add_past(const PastMessage& message);
    // Once nothing is missing. kStateMismatch, kCorrupt, kIo.
    Status finish();

  private:
    SnapshotStage(const StageParts& parts, SnapshotAnchor anchor)
        : parts_(parts), anchor_(std::move(anchor)), above_(anchor_.next) {}
    static Result<std::unique_ptr<SnapshotStage>> open(const StageParts& parts,
                                                       SnapshotAnchor anchor, StateOutline outline);
    [[nodiscard]] Result<std::vector<PastBlock>> to_past(
        const std::vector<std::shared_ptr<const Block>>& blocks, const RangeMessage& range) const;

    const StageParts parts_;
    const SnapshotAnchor anchor_;
    std::unique_ptr<StateImport> state_;
    std::unique_ptr<BlockImport> blocks_;
    BlockHeader above_;  // of the first block that is here
    TimeMs time_;        // of the snapshot's block, once it is here
};

// Whether a node has begun to fetch one.
bool has_snapshot(Env& env, const std::string& data_directory);
// Puts a complete snapshot in the place of the stores; without one it does nothing. Before the stores are opened. kIo.
Status install_snapshot(Env& env, const std::string& data_directory);
// Forgets whatever was fetched. kIo.
Status discard_snapshot(Env& env, const std::string& data_directory);

}  // namespace sanquan::node
