// LedgerService over the node's parts: what the gateway may ask, answered from the finalized ledger.
//
// Thread-safe. Holds no state of its own but subscribers, the record of a divergence and what monitoring needs.
#pragma once

#include <map>
#include <mutex>

#include "ledger/crypto/signing_key.h"
#include "ledger/model/genesis.h"
#include "ledger/store/block_store.h"
#include "ledger/store/state_store.h"
#include "node/executor/executor.h"
#include "node/ledger_service.h"
#include "node/net/peer_network.h"
#include "node/runtime/effects_runner.h"
#include "node/service/divergence.h"
#include "node/service/full_check.h"
#include "node/service/health_watch.h"
#include "node/service/intake.h"
#include "node/service/outcome_tally.h"
#include "node/service/outcome_waiters.h"
#include "node/service/recent_traces.h"

namespace sanquan::node {

struct ServiceParts {
    const Genesis& genesis;
    std::string name;
    std::string role;
    std::string build;
    const SigningKey* audit_key;  // what an audit node signs checkpoints with; none for validators
    StateStore& state;
    BlockStore& blocks;
    TxPool& pool;
    WorkerPool& workers;
    Verifier& verifier;
    Executor& executor;
    EffectsRunner& runner;
    PeerNetwork& network;
    Intake& intake;
    OutcomeWaiters& waiters;
    std::function<TimeMs()> wall_clock;
    std::function<void()> on_deadline;  // a waiter with a deadline came
    const FullCheck* full_check;        // of an audit node
    NodeConfig config;                  // as it was at the start
    const PublicKey* vote_key;          // none for audit nodes
    std::chrono::milliseconds stall_after;
};

class LedgerServiceImpl final : public LedgerService {
  public:
    explicit LedgerServiceImpl(ServiceParts parts) : parts_(std::move(parts)) {}

    [[nodiscard]] const Chain& chain() const override { return parts_.genesis.chain; }
    [[nodiscard]] Bytes genesis() const override { return parts_.genesis.bytes; }
    [[nodiscard]] NodeStatus status() const override;
    [[nodiscard]] NodeHealth health() const override;
    [[nodiscard]] std::vector<EvidenceEntry> evidence() const override;
    [[nodiscard]] HistoryStatus history() const override { return history_(); }
    void submit(Bytes raw, WaitFor wait, std::chrono::milliseconds timeout,
                std::function<void(Result<TransactionOutcome>)> done) override;
    [[nodiscard]] Result<TransactionOutcome> find_transaction(
        const TransactionId& id) const override;
    [[nodiscard]] StateSnapshot state() const override;
    [[nodiscard]] Result<PastState> state_at(Height at) const override;
    [[nodiscard]] StateReplay replay() const override;
    [[nodiscard]] RecentTraces::Trace take_trace(Height height) const override {
        return traces_.take(height);
    }
    [[nodiscard]] std::optional<Height> oldest_trace() const override { return traces_.oldest(); }
    [[nodiscard]] Status walk_changes(Height from, const ChangesVisitor& visit) const override;
    [[nodiscard]] Result<StoredBlock> block(Height height) const override;
    [[nodiscard]] Result<StoredBlock> bare_block(Height height) const override;
    [[nodiscard]] Result<Bytes> prove_receipt(const TransactionId& id) const override;
    [[nodiscard]] Result<Bytes> prove_state(ByteView key, std::optional<Height> at) const override;
    [[nodiscard]] Result<Bytes> trust_file() const override;
    [[nodiscard]] Result<Bytes> checkpoint(std::optional<Height> at) const override;
    [[nodiscard]] Result<Bytes> prove_consistency(Height older, Height newer) const override;
    std::uint64_t subscribe(std::function<void(Height)> on_block) override;
    void unsubscribe(std::uint64_t handle) override;
    [[nodiscard]] std::string metrics() const override;

    // Before the node starts.
    void set_history(std::function<HistoryStatus()> history) { history_ = std::move(history); }

    // From the timers' strand; returns when it is due again.
    HealthWatch::Clock::time_point watch_health(HealthWatch::Clock::time_point now);
    // From the network thread.
    void on_connected(const PeerInfo& peer);

    // From the executor's strand.
    void on_final(const ExecutedBlock& block);
    // A certified block on `parent` is not valid here. True when the peers should be asked what `parent` wrote: its
    // result is another one, and that was not known before.
    bool on_diverged(const Error& error, const ExecutedBlock& parent);
    // The state after that block is what the chain says, and breaks an invariant: a rule of every node has a fault.
    void on_breach(const Error& error, Height height);
    // A peer's answer to that question.
    void on_writes(const std::string& peer, const WritesMessage& writes);

  private:
    [[nodiscard]] HealthReadings vitals() const;
    // Wraps `done` so that its outcome is counted.
    OutcomeWaiters::Done tallied(OutcomeWaiters::Done done);
    // Makes sure that the waiters are looked at by then.
    void wake_for(OutcomeWaiters::Clock::time_point deadline) const;
    void answer_known(OutcomeWaiters::Ticket ticket, const TransactionId& id);
    [[nodiscard]] Result<BlockHeader> header_of(Height height) const;

    ServiceParts parts_;
    std::function<HistoryStatus()> history_ = [] { return HistoryStatus(); };
    Divergence divergence_;
    mutable RecentTraces traces_;
    HealthWatch watch_{parts_.stall_after, HealthWatch::Clock::now()};
    HealthWatch::Clock::time_point next_look_;
    const TimeMs started_ = parts_.wall_clock();
    OutcomeTally tally_;
    mutable std::mutex mutex_;  // guards what follows
    std::uint64_t next_handle_ = 1;
    std::map<std::uint64_t, std::function<void(Height)>> subscribers_;
};

}  // namespace sanquan::node
