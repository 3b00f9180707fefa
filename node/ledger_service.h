// What the gateway may ask of a node: submit, read, prove, follow. The node implements it; the gateway knows no more.
//
// Every method is thread-safe and answers from the finalized ledger of this node; answers name their height and state
// root. Callbacks come on any thread, once.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "ledger/model/chain.h"
#include "ledger/state/read_view.h"

namespace sanquan::contracts {
class BlockTrace;
}

namespace sanquan::node {

enum class WaitFor : std::uint8_t {
    kAdmitted,  // accepted into the pool
    kFinal,     // finalized and executed here
    kSealed,    // the next block, whose header certifies the result, is finalized too
};

struct TransactionOutcome {
    TransactionId id;
    Height height;            // 0 while only admitted
    std::uint32_t index = 0;  // within the block
    std::shared_ptr<const Bytes>
        receipt;  // canonical wire::Receipt, shared by all who wait; none while only admitted
    bool sealed = false;
    bool duplicate = false;  // the same bytes were on the ledger before
};

struct NodeStatus {
    Height height;  // last finalized and executed block
    TimeMs time;    // of that block
    View view;
    Epoch epoch;
    StateRoot state_root;
    std::string role;  // "validator", "audit"
    std::string name;
    std::size_t peers_connected = 0;
    std::size_t pool_transactions = 0;
    bool diverged = false;   // this node cannot agree with a certified block
    std::string divergence;  // which block and why, when diverged
    std::string halted;      // what proved more faulty validators than tolerated; else empty
    std::string abstaining;  // why this validator may not vote for now; empty when it may
    std::string build;
    std::string device_fault{};  // the code's name while the vote key's device fails; else empty

    // What its operator and whoever relies on it must hear at once; empty while the node is well.
    [[nodiscard]] const std::string& alarm() const { return diverged ? divergence : halted; }
};

// A node of the ledger's register, as this node sees it.
struct NodePresence {
    std::string name;
    bool validator = false;  // in this epoch
    bool connected = false;
    bool votes = false;
    bool duplicated = false;  // two processes seem to use its key
};

// Whether a client should use this node now, and how close the ledger is to stopping.
struct NodeHealth {
    std::string state = "ready";  // or diverged, halted, catching_up, no_quorum, stalled
    std::string reason;           // empty when ready
    bool votes = false;
    bool wrong_vote_key = false;
    bool awaits_snapshot = false;
    std::size_t validators = 0;
    std::size_t connected = 0;  // validators, including this node
    std::size_t voting = 0;
    std::size_t needed = 0;
    std::uint64_t blocks_behind = 0;
    std::uint64_t quiet_ms = 0;  // since the height last rose
    std::uint64_t uptime_ms = 0;
    TimeMs clock;
    std::vector<NodePresence> nodes;
    bool signature_tables = false;  // in use now (D15)
    std::string table_alarm;        // how a table was found wrong; empty if none was

    [[nodiscard]] bool is_ready() const { return state == "ready"; }
};

// How much history this node keeps, and how pruning fares (D13).
struct HistoryStatus {
    Height first;                  // of its blocks; 0 while it has all
    bool is_pruned = false;        // it has dropped blocks itself
    bool is_archive = false;       // it keeps everything, and confirms that to the others
    std::uint32_t keep_hours = 0;  // 0: it does not prune
    std::string archive;           // the node whose confirmation it relies on now
    std::uint64_t unconfirmed =
        0;                // blocks that are due, and stay because no archive confirmed them
    std::string problem;  // why it does not prune, or is no archive; empty when well
    Height whole_from;    // as `first`, but without a snapshot's blocks, which have no receipts
    Height lost_before;   // the ledger records the earlier blocks as lost; 0: none
    std::uint32_t confirmations = 1;      // archive nodes that must confirm a block before it goes
    std::vector<std::string> confirming;  // the archive nodes that hold all that it has pruned
    std::optional<TimeMs> last_backup;    // only of a node that should be an archive; 0: none
};

// The first proof of one kind against one validator.
struct EvidenceEntry {
    std::string validator;  // empty when no single signer can be named
    std::string kind;
    Epoch epoch;
    View view;
    Bytes first;  // the two signed statements, as peer frames
    Bytes second;
    std::uint64_t count = 1;
};

using StateRecords = std::vector<std::pair<Bytes, Bytes>>;  // keys with their values, in key order

// The committed state at one height; stays readable while held.
struct StateSnapshot {
    Height height;
    TimeMs time;
    StateRoot root;
    std::shared_ptr<const ReadView> view;
    // Up to `limit` records with `prefix`, after `cursor` (exclusive; empty: from the start). Nothing once the ledger has
    // moved on so far that this state can only be read key by key (StateStore::head): begin anew on a newer one.
    std::function<std::optional<StateRecords>(ByteView prefix, ByteView cursor, std::size_t limit)>
        scan;
};

// The state after an earlier block, read key by key from the history that this node keeps.
struct PastState {
    StateSnapshot state;
    // Whether all reads so far could be answered: kTooLong (ledger/state/read_meter.h), kIo, kCorrupt. Ask after reading,
    // before any answer or refusal that rests on it.
    std::function<Status()> complete;
};

// Opens the state after a block, however long ago; kHistoryPruned, kNotFound. It is fastest when the heights rise, and a
// view is good until the next call. One thread at a time.
using StateReplay = std::function<Result<std::shared_ptr<const ReadView>>(Height)>;

// Takes what one block wrote, and returns whether to go on.
using ChangesVisitor = std::function<Result<bool>(Height, const StateWrites&)>;

// Blocks as stored: canonical bytes, opaque to the gateway but for decoding.
struct StoredBlock {
    Height height;
    Bytes block;  // wire::Block
    Bytes
        certificate;  // wire::Certificate (FINALIZE of this or a later block that has it as ancestor)
    std::vector<Bytes> receipts;
};

class LedgerService {
  public:
    virtual ~LedgerService() = default;

    [[nodiscard]] virtual const Chain& chain() const = 0;
    [[nodiscard]] virtual Bytes genesis() const = 0;
    [[nodiscard]] virtual NodeStatus status() const = 0;
    [[nodiscard]] virtual NodeHealth health() const { return {}; }
    [[nodiscard]] virtual HistoryStatus history() const { return {}; }
    // What this process has seen since it started.
    [[nodiscard]] virtual std::vector<EvidenceEntry> evidence() const { return {}; }

    // `done` gets the admission refusal, or the outcome once the wished stage is reached; at the timeout what is final
    // though not sealed, else kTimeout.
    virtual void submit(Bytes raw, WaitFor wait, std::chrono::milliseconds timeout,
                        std::function<void(Result<TransactionOutcome>)> done) = 0;
    // kNotFound
    [[nodiscard]] virtual Result<TransactionOutcome> find_transaction(
        const TransactionId& id) const = 0;

    [[nodiscard]] virtual StateSnapshot state() const = 0;
    // The state after block `at`, with that block's time and the root that the next header names; kNotFound above the
    // present height, kHistoryPruned.
    [[nodiscard]] virtual Result<PastState> state_at(Height at) const = 0;
    [[nodiscard]] virtual StateReplay replay() const {
        return [](Height) { return fail(Code::kHistoryPruned, "this node keeps no history"); };
    }
    // What the operations of a recent block wrote, if the node still has it; else null. A trace can be taken only once,
    // and earlier ones are then gone too.
    [[nodiscard]] virtual std::shared_ptr<const contracts::BlockTrace> take_trace(
        Height /*height*/) const {
        return nullptr;
    }
    [[nodiscard]] virtual std::optional<Height> oldest_trace() const { return std::nullopt; }
    // Visits the blocks from `from` on, genesis being block 0; kHistoryPruned.
    [[nodiscard]] virtual Status walk_changes(Height /*from*/, const ChangesVisitor&) const {
        return fail(Code::kHistoryPruned, "this node keeps no history");
    }
    [[nodiscard]] virtual Result<StoredBlock> block(Height height) const = 0;
    // Also finds a block that came with a snapshot, which has no receipts and may have no certificate.
    [[nodiscard]] virtual Result<StoredBlock> bare_block(Height height) const {
        return block(height);
    }

    // A self-contained voucher file (ledger/proof/voucher.h) for: a transaction's receipt; a state key now; a state
    // key at an earlier height. kNotFound, kNotSealed.
    [[nodiscard]] virtual Result<Bytes> prove_receipt(const TransactionId& id) const = 0;
    [[nodiscard]] virtual Result<Bytes> prove_state(ByteView key,
                                                    std::optional<Height> at) const = 0;
    // The chain of validator sets from genesis, as a trust file (ledger/proof/trust.h).
    [[nodiscard]] virtual Result<Bytes> trust_file() const = 0;
    // Block `at` (or the newest sealed one) as an anchor, co-signed when this is an audit node that agrees with the chain.
    [[nodiscard]] virtual Result<Bytes> checkpoint(std::optional<Height> at) const = 0;
    // That the log of block digests up to `older` is a prefix of the one up to `newer` (RFC 6962).
    [[nodiscard]] virtual Result<Bytes> prove_consistency(Height older, Height newer) const = 0;

    // `on_block` is called for every block finalized from now on, in order; returns a handle for unsubscribe.
    virtual std::uint64_t subscribe(std::function<void(Height)> on_block) = 0;
    virtual void unsubscribe(std::uint64_t handle) = 0;

    // Prometheus text exposition.
    [[nodiscard]] virtual std::string metrics() const = 0;
};

}  // namespace sanquan::node
