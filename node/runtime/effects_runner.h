// EffectsRunner: feeds the replica with events and carries out what it asks, on the consensus strand.
//
//   peer frame -> decode -> wants? -> verify -> step -> effects
//   effects: execution and fetching start at once; then one sync of the vote log; then signing and sending
//
// The only place that signs consensus statements, and the only owner of the vote log. A failed sync or write stops the
// node before anything more is signed (A3). Frames come on the network thread, answers of the executor on its strand;
// both are posted here.
#pragma once

#include <atomic>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <tuple>

#include "consensus/replica.h"
#include "ledger/crypto/signing_key.h"
#include "node/base/inbox.h"
#include "node/base/strand.h"
#include "node/catchup/catch_up.h"
#include "node/executor/executor.h"
#include "node/net/peer_message.h"
#include "node/net/peer_network.h"
#include "node/runtime/block_memory.h"
#include "node/runtime/clock_skew.h"
#include "node/runtime/missing_blocks.h"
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
};

// effects_runner_input.cc
using MessageSlot = std::tuple<std::size_t, View, consensus::VoteKind, ReplicaIndex>;

class EffectsRunner {
  public:
    explicit EffectsRunner(RunnerParts parts);
    ~EffectsRunner();
    EffectsRunner(const EffectsRunner&) = delete;
    EffectsRunner& operator=(const EffectsRunner&) = delete;

    // Rebuilds the replica from the vote log and the executor's head; then starts the strand.
    Status start(const consensus::Timing& timing);
    void stop();

    // From the network thread; `bytes` is the frame's size, here and below. False: no honest node sends this.
    bool on_message(const PeerInfo& peer, ConsensusMessage message, std::size_t bytes);
    // From pinned peers, like the next two.
    void on_fetch_block(const PeerInfo& peer, const BlockDigest& digest);
    void on_block(const PeerInfo& peer, BlockMessage message);
    void on_range(const PeerInfo& peer, RangeMessage message, std::size_t bytes);
    // Before the first frame of a connection, and after its last.
    void on_connected(const PeerInfo& peer);
    void on_disconnected(const PeerInfo& peer);
    // While a snapshot is fetched no blocks are; any thread.
    void hold_catch_up(bool is_held);
    // Something that may be work arrived or became final; any thread.
    void on_work_changed();

    struct Snapshot {  // what status pages show; taken after each batch of events
        consensus::ReplicaStatus replica;
        std::uint64_t evidence = 0;
        std::uint64_t vote_log_bytes = 0;
        std::map<std::string, std::int64_t> ahead_ms;  // leaders' clocks (clock_skew.h)
    };
    [[nodiscard]] Snapshot snapshot() const;
    [[nodiscard]] std::size_t waiting() const { return strand_.waiting(); }

  private:
    Strand::Clock::time_point after_batch();
    void push(consensus::Event event) { events_.push_back(std::move(event)); }
    // The epoch that continues the head, with the block that it stands on and that block's certificate.
    Result<consensus::EpochInfo> epoch_above(const ExecutedBlock& head) const;
    // Hands the replica over when the head has ended its epoch, or lies in a later one (SPEC 10.4).
    void follow_epoch();
    void enter_epoch(const ValidatorSet& validators);
    // Whether a statement of that epoch may be signed now: only what the present one asks for.
    [[nodiscard]] bool may_sign(Epoch epoch) const;
    [[nodiscard]] const std::vector<Validator>& validators() const { return epoch_.validators; }
    void drain();
    // Records and syncs, and takes out what must not be signed; false when the node must stop.
    bool persist(std::vector<consensus::Effects>& steps);
    // Asks again for blocks that are to be executed and not here.
    void ask_missing();
    void run_ticks();
    void update_work();
    void publish();

    // Of one step: what need not wait for the sync, and what must.
    void run_unsynced(const consensus::Effects& effects);
    void run_synced(consensus::Effects& effects);
    void sign(const consensus::Vote& vote);
    void sign(const consensus::Proposal& proposal);
    void sign(const consensus::SignReport& report);
    void send(const consensus::Send& send);
    // With its block; nothing when that is not here any more. The last one is made once for all who ask.
    SharedFrame frame_of(const consensus::SignedProposal& proposal);
    void send_frame(const consensus::Target& to, const SharedFrame& frame,
                    bool followers_too = false);
    void ask_check(const consensus::Proposal& proposal);
    void ask_execute(const BlockDigest& digest);
    void ask_build(const consensus::BuildPayload& request);
    void ask_block(const consensus::FetchBlock& request);
    void ask_commit(const consensus::Commit& commit);
    void report(const consensus::Evidence& evidence);
    void receive(const PeerInfo& peer, ConsensusMessage message);
    // A block that was asked for; others are dropped.
    void take_wanted(const PeerInfo& peer, BlockMessage message);
    // Of a proposal; false when no honest node sends it.
    bool take_block(const PeerInfo& peer, const consensus::Proposal& proposal, Bytes bytes);
    // The peer sent what no honest node sends: nothing more of this connection is looked at.
    void cut(const PeerInfo& peer, std::string_view event, std::string_view why);
    void look_at_clock(const PeerInfo& peer, const Block& block);
    void tell_reach(const std::string& node, bool reachable);
    [[nodiscard]] bool is_connected(const std::string& node) const;
    // Of every validator of the epoch; whoever never comes must not cost a timeout in each of its turns.
    void tell_all_reach();

    // Step lines of every transaction of a block; at debug level only, since ids are computed for it.
    static void log_block_step(int step, const Chain& chain, const Block& block);
    [[nodiscard]] SharedBlock find_block(const BlockDigest& digest) const;
    [[nodiscard]] bool is_far(const Block& block) const;
    // Executes the block if that was asked for before it came.
    void arrived(const BlockDigest& digest);
    void forget_final(Epoch epoch, Height height, View view);
    void fail_for_good(const Error& error);
    [[nodiscard]] consensus::BlockFacts facts_of(const BlockHeader& header) const;

    RunnerParts parts_;
    ValidatorSet epoch_;               // the replica is in it, or about to enter it
    std::optional<ReplicaIndex> own_;  // in epoch_
    std::optional<consensus::Replica> replica_;
    Inboxes inboxes_;
    // Verified since the replica last took events, and how often: it has not said yet that it wants no more of them.
    std::map<MessageSlot, int> verified_;
    Strand strand_{"consensus"};
    std::deque<consensus::Event> events_;
    BlockMemory blocks_;
    std::optional<std::pair<consensus::SignedProposal, SharedFrame>> sent_;  // by frame_of()
    ClockSkew skew_;
    MissingBlocks execute_when_here_;
    std::set<BlockDigest> wanted_blocks_;
    CatchUp catch_up_;
    Strand::Clock::time_point last_tick_;
    std::atomic<bool> work_pending_{false};  // written on the strand
    std::atomic<bool> failed_{false};
    std::uint64_t evidence_ = 0;
    std::uint64_t views_failed_ = 0;

    mutable std::mutex snapshot_mutex_;
    Snapshot snapshot_;
};

}  // namespace sanquan::node
