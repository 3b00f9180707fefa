// Node: the parts list and their wiring; the only place that knows all parts.
//
//   PeerNetwork -> EffectsRunner (consensus strand) -> Executor (its strand) -> StateStore, BlockStore
//        \-> Intake (worker pool) -> TxPool                \-> OutcomeWaiters, subscribers
//
// Members are declared in the order in which they come up; destruction in reverse is the way down.
#pragma once

#include <atomic>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <optional>

#include "ledger/model/genesis.h"
#include "ledger/store/data_directory.h"
#include "node/base/build_id.h"
#include "node/base/config.h"
#include "node/catchup/range_server.h"
#include "node/catchup/snapshot_join.h"
#include "node/catchup/snapshot_server.h"
#include "node/catchup/writes_server.h"
#include "node/prune/pruner.h"
#include "node/restart.h"
#include "node/runtime/effects_runner.h"
#include "node/service/full_check.h"
#include "node/service/intake.h"
#include "node/service/ledger_service_impl.h"
#include "node/service/outcome_waiters.h"

namespace sanquan::node {

// kGenesisInvalid, kIo and others, naming the file.
Result<Genesis> load_genesis(const NodeConfig& config);

class Scrubber;

class Node final : private PeerEvents {
  public:
    // Opens everything and recovers; nothing runs yet. kBadConfig, kGenesisInvalid, kNodeNotListed, kDirectoryMissing,
    // kDirectoryLocked, kWrongChainDirectory, kVoteLogMissing, kCorrupt, kStateMismatch, kAddressInUse, kIo.
    // `key_is_new`: the ledger may list the node's key later than the state here knows.
    static Result<std::unique_ptr<Node>> open(const NodeConfig& config, bool key_is_new = false);
    ~Node() override;

    // Of a stopped node: where its ledger ends, and the order with which the leading group may start it again (restart.h).
    // kNodeUnknown for a key of no validator, kKeyInvalid for one that TLS does not know, and what open() refuses.
    static Result<RestartPoint> restart_point(const NodeConfig& config, const FreshKeys& vote_keys,
                                              const FreshKeys& tls_keys = {});

    // Starts the strands and the network.
    Status start();
    // Tells whoever waits for a transaction that the node stops: before the gateway does, which then passes it on.
    void end_waits();
    // Orderly stop; done by the destructor too.
    void stop();

    // Blocks until stop_requested(), a failure, or must_reopen(); the failure, if any.
    std::optional<Error> wait();
    // Whether a snapshot or a repair is here: stop this node and open it anew, and it goes on from there.
    [[nodiscard]] bool must_reopen() const;
    // Ends wait(); any thread, not from a signal handler.
    void request_stop();

    [[nodiscard]] LedgerService& service() { return *service_; }

  private:
    Node();
    // The blocks above the head that this node has voted to make final, in height order.
    [[nodiscard]] Result<std::vector<SharedBlock>> unfinalized() const;
    // Restarts the ledger if it ends here where the operator's order says; else the others will know where it went on.
    Status take_restart_order();
    Status open_identity(const NodeConfig& config);
    Status open_stores(const NodeConfig& config);
    Status make_parts(const NodeConfig& config);
    [[nodiscard]] Status check_listing(bool key_is_new) const;
    void learn_epochs(const EpochPlan& plan);
    Status make_network(const NodeConfig& config);
    void make_service(const NodeConfig& config);
    Status make_snapshot_join(const NodeConfig& config);
    void make_scrubber(const NodeConfig& config);
    // If damage has stopped the node, waits for the scrubber to repair it; then the node must reopen and has not failed.
    void rescue(std::unique_lock<std::mutex>& lock);
    ExecutorEvents executor_events();
    [[nodiscard]] UpgradeBarrier upgrade_barrier() const;
    void fail_for_good(const Error& error);

    void on_connected(const PeerInfo& peer) override;
    void on_disconnected(const PeerInfo& peer) override;
    bool on_frame(const PeerInfo& peer, Bytes body) override;
    // Of a snapshot; false when it is no such message, which is left as it was.
    bool on_snapshot_frame(const PeerInfo& peer, PeerMessage& message, std::size_t bytes);
    void serve(const PeerInfo& peer, std::function<SharedFrame()> answer);

    NodeConfig config_;
    Genesis genesis_;
    std::optional<Bytes> restart_order_;  // that the operator gave
    std::optional<SigningKey> vote_key_;
    std::optional<SigningKey> tls_key_;
    Bytes tls_certificate_;
    SpkiHash own_key_;
    std::unique_ptr<DataDirectory> directory_;
    std::unique_ptr<StateStore> state_;
    std::unique_ptr<BlockStore> blocks_;
    std::unique_ptr<VoteRecorder> recorder_;
    std::unique_ptr<Verifier> verifier_;
    Inboxes questions_;  // that wait for the workers
    std::unique_ptr<WorkerPool> workers_;
    std::unique_ptr<TxPool> pool_;
    std::unique_ptr<OutcomeWaiters> waiters_;
    std::unique_ptr<Executor> executor_;
    std::unique_ptr<RangeServer> range_server_;
    std::unique_ptr<WritesServer> writes_server_;
    std::unique_ptr<SnapshotServer> snapshot_server_;
    std::unique_ptr<PeerNetwork> network_;
    std::unique_ptr<Intake> intake_;
    std::unique_ptr<EffectsRunner> runner_;
    std::unique_ptr<SnapshotJoin> snapshot_join_;  // none: this node executes every block
    std::unique_ptr<LedgerServiceImpl> service_;
    std::unique_ptr<FullCheck> full_check_;  // of an audit node
    std::unique_ptr<Pruner> pruner_;
    std::unique_ptr<Scrubber> scrubber_;  // none: the background check is off
    std::unique_ptr<Strand> timers_;

    mutable std::mutex mutex_;  // guards what follows
    std::condition_variable ended_;
    bool stop_requested_ = false;
    bool must_reopen_ = false;
    std::optional<Error> failure_;
    bool stopped_ = false;
};

// What a data directory is made for.
enum class Beginning : std::uint8_t {
    kNew,        // a node of the genesis file that has never run
    kAfterLoss,  // a validator whose directory is gone: it will abstain until it is safe to vote
    kJoining,    // a validator whose vote key is younger than genesis and has never voted
};

// Makes the data directory of a node: identity, and for a validator an empty vote log. kDirectoryExists, and what open()
// refuses.
Status initialise(const NodeConfig& config, Beginning beginning);

}  // namespace sanquan::node
