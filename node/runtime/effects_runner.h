// EffectsRunner: the consensus loop. It feeds the replica with events and carries out its effects, on one strand.
//
//   event -> step -> persist -> sign -> send        (run_events() and carry_out())
//
// The only owner of the vote log. A failed sync or write stops the node before anything more is signed (A3). Frames come
// on the network thread and the executor answers on its own strand; both are posted here.
#pragma once

#include <atomic>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "consensus/replica.h"
#include "node/base/strand.h"
#include "node/catchup/catch_up.h"
#include "node/runtime/block_supply.h"
#include "node/runtime/epoch_membership.h"
#include "node/runtime/event_queue.h"
#include "node/runtime/evidence_book.h"
#include "node/runtime/outbox.h"
#include "node/runtime/peer_input.h"
#include "node/runtime/runner_parts.h"

namespace sanquan::node {

class EffectsRunner {
  public:
    explicit EffectsRunner(RunnerParts parts);
    ~EffectsRunner();
    EffectsRunner(const EffectsRunner&) = delete;
    EffectsRunner& operator=(const EffectsRunner&) = delete;

    // Rebuilds the replica from the vote log and the executor's head; then starts the strand.
    Status start(const consensus::Timing& timing);
    void stop();

    // Where the network thread delivers.
    PeerInput& input() { return input_; }
    // While a snapshot is fetched no blocks are; any thread.
    void hold_catch_up(bool is_held);
    // Something that may be work arrived or became final; any thread.
    void on_work_changed();

    struct Snapshot {  // what status pages show; taken after each batch of events
        consensus::ReplicaStatus replica;
        std::uint64_t vote_log_bytes = 0;
        std::map<std::string, std::int64_t> ahead_ms;  // leaders' clocks (clock_skew.h)
        std::map<std::string, std::uint64_t> votes_heard;
        std::vector<Height> claims;
        bool awaits_snapshot = false;
    };
    [[nodiscard]] Snapshot snapshot() const;
    [[nodiscard]] std::optional<Error> device_fault() const { return outbox_.device_fault(); }
    [[nodiscard]] const EvidenceBook& evidence() const { return evidence_; }
    [[nodiscard]] std::size_t waiting() const { return strand_.waiting(); }

  private:
    // Runs after each batch of the strand's tasks; answers when it is due again.
    Strand::Clock::time_point after_batch();
    void run_events();
    // Starts the effects that need not wait for the vote log.
    void begin(const consensus::Effects& effects);
    void carry_out(std::vector<consensus::Effects>& steps);
    // Records and syncs, and takes out what must not be signed; false when the node must stop.
    bool persist(std::vector<consensus::Effects>& steps);

    void ask_commit(const consensus::Commit& commit);
    void on_committed(const consensus::Certificate& finalization, Height height, bool stored);
    // Hands the replica over when the head has ended its epoch, or lies in a later one (SPEC 10.4).
    void follow_epoch();
    void enter_epoch(const ValidatorSet& validators, std::optional<ReplicaIndex> own);
    void update_work();
    void publish();
    void fail_for_good(const Error& error);

    RunnerParts parts_;
    EpochMembership membership_;
    std::optional<consensus::Replica> replica_;
    Strand strand_{"consensus"};
    EventQueue events_{strand_, parts_.tick};
    BlockSupply blocks_{parts_, membership_, events_};
    Outbox outbox_{parts_, membership_, events_, blocks_};
    CatchUp catch_up_;
    PeerInput input_;
    std::atomic<bool> work_pending_{false};  // written on the strand
    std::atomic<bool> failed_{false};
    EvidenceBook evidence_;
    std::uint64_t views_failed_ = 0;

    mutable std::mutex snapshot_mutex_;
    Snapshot snapshot_;
};

}  // namespace sanquan::node
