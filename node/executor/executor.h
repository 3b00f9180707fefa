// Executor: validates, builds, executes and commits blocks, ahead of finality, on its own strand.
//
// Holds the tree of executed blocks above the last finalized one (D8). Asked by the effects runner; answers come on the
// executor's strand, but for that of commit(). Workers check and seal large blocks, and the committer stores them, so the
// strand is left to the rules. Readers take head(), from any thread. A failed write is reported once and nothing is committed
// afterwards: the node stops.
#pragma once

#include <atomic>
#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <vector>

#include "consensus/block_time.h"
#include "consensus/effects.h"
#include "contracts/apply_block.h"
#include "ledger/store/block_store.h"
#include "ledger/store/state_store.h"
#include "node/base/strand.h"
#include "node/executor/block_rules.h"
#include "node/executor/carried_records.h"
#include "node/executor/committer.h"
#include "node/executor/gathering.h"
#include "node/executor/upgrade_barrier.h"

namespace sanquan::node {

struct ExecutorParts {
    Chain chain;
    StateStore& state;
    BlockStore& blocks;
    TxPool& pool;
    WorkerPool& workers;
    contracts::SignatureCheck signature_check;
    BatchLimits batch;
    std::chrono::milliseconds drift;
    std::function<TimeMs()> wall_clock;
    UpgradeBarrier upgrade_barrier = {};
    // Called before a state that has enacted later rules than the first is stored or used.
    std::function<Status()> mark_later_rules = [] { return Status(); };
    // How far a proposal's time may be behind the clock (SPEC 12.3).
    std::uint64_t behind_ms = consensus::TimeBounds{}.behind_ms;
    // How long a busy leader may wait for more transactions (gathering.h).
    std::chrono::milliseconds gather_max{0};
};

// Height 0: not a block of transactions, but the state that the genesis file says.
struct GenesisBlock {
    Bytes raw;           // the genesis file
    BlockHeader header;  // what stands for that of block 0
    StateWrites writes;
};

// Called on the executor's strand or the committer's, and on_final never twice at once.
struct ExecutorEvents {
    std::function<void(const SharedExecution&)> on_final;  // durable; in height order
    std::function<void(const std::vector<std::pair<TransactionId, Error>>&)> on_evicted;
    // A certified block is not valid here, with its parent: kDiverged when the parent's result is another one.
    std::function<void(const Error&, const ExecutedBlock&)> on_diverged;
    std::function<void(const Error&)> on_failure;  // the node must stop
};

class Executor {
  public:
    Executor(ExecutorParts parts, ExecutorEvents events);
    ~Executor();
    Executor(const Executor&) = delete;
    Executor& operator=(const Executor&) = delete;

    // Brings block store and state to one height and makes the head. Before start(). kCorrupt, kStateMismatch, kIo.
    Status recover(const GenesisBlock& genesis);
    void start();
    void stop();

    // May `block` be voted for in its proposal's view? Waits for the parent's execution, without holding the block:
    // no answer when it is gone by then. An invalid block is kRefused, whatever its time.
    void check(const consensus::Proposal& proposal, SharedBlock block,
               std::function<void(consensus::TimeVerdict)> done);
    // Validates (unless check() did) and executes on the parent's state; waits for the parent.
    void execute(SharedBlock block, std::function<void(bool)> done);
    // A new block on `request.parent`, which is executed; nothing when the parent is not here (any more).
    // Under load it may first wait for more transactions, and a later request ends that wait.
    void build(const consensus::BuildPayload& request, ReplicaIndex proposer,
               std::function<void(SharedBlock)> done);
    // Makes executed blocks durable in order; `certificate` is canonical wire::Certificate. Then `done(stored)`:
    // whether it stands in the block store with the last of them. It does not when catching up has stored that block
    // with a descendant's: then a restart will not find it, and nothing may be forgotten on its account (SPEC 8.6).
    void commit(std::vector<BlockDigest> blocks, Bytes certificate, std::function<void(bool)> done);
    // Catch-up: certified blocks in height order above the head, executed and committed; `done(status)`.
    void append_certified(std::vector<SharedBlock> blocks, Bytes certificate,
                          std::function<void(Status)> done);
    // Before start(): executes blocks that follow the head and each other, and makes none of them final.
    Result<std::vector<SharedExecution>> execute_above_head(const std::vector<SharedBlock>& blocks);
    // The leading group starts a halted ledger again: `order` is the signed transaction with its RestartLedger, `below` the
    // blocks that it makes final besides its own, in height order up to the one that it names. All of them are committed, or
    // none; `accept` has the last word. What check_admission() and the order's contract refuse; kBlockInvalid, kDiverged,
    // kStopping. restart() is for before start().
    using AcceptRestart = std::function<Status(const ExecutedBlock& restart)>;
    Status restart(const std::vector<SharedBlock>& below, const Bytes& order,
                   const AcceptRestart& accept);
    void append_restart(std::vector<SharedBlock> below, Bytes order, AcceptRestart accept,
                        std::function<void(Status)> done);
    // A view was nullified in which this node led: its next block is half as large, and larger again once one is final.
    void on_own_view_failed();

    // Calls `look` with the last finalized block on the strand: the state stands still meanwhile, and so does this node.
    void look(std::function<void(const ExecutedBlock&)> look);

    // The last final block that is durable; thread-safe.
    [[nodiscard]] SharedExecution head() const;
    // Whether a pooled transaction, the seal of the last result or a decided epoch waits for a block that is not on its
    // way yet (SPEC 7.1). A block counts as on its way for a short while after it was executed; thread-safe.
    [[nodiscard]] bool work_pending() const;

    struct Counters {
        std::atomic<std::uint64_t> executed{0};
        std::atomic<std::uint64_t> transactions{0};
        std::atomic<std::uint64_t> operations{0};
        std::atomic<std::uint64_t> alarms{0};
        std::atomic<std::uint64_t> execute_us{0};
        std::atomic<std::uint64_t> check_us{0};
        std::atomic<std::uint64_t> commit_us{0};
    };
    [[nodiscard]] const Counters& counters() const { return counters_; }

  private:
    using Resume = std::function<void(const SharedExecution& parent)>;
    struct Waiting {
        Height height;
        Resume resume;  // called with nothing when the block can no longer become final
    };
    struct Checked {
        Height height;
        std::vector<SharedTransaction> transactions;
    };

    [[nodiscard]] SharedExecution find(const BlockDigest& digest) const;
    void with_parent(const BlockDigest& parent, Height height, Resume resume);
    Result<std::vector<SharedTransaction>> validate(const Block& block, const ExecutedBlock& parent,
                                                    bool is_certified) const;
    consensus::TimeVerdict judge(const consensus::Proposal& proposal, const Block& block,
                                 const ExecutedBlock& parent, TimeMs arrived);
    bool check_now(const consensus::Proposal& proposal, const Block& block,
                   const ExecutedBlock& parent);
    // Hashes a block's result into `executed`: part 0 makes its state, and part 1 the root of its receipts.
    void seal(std::size_t part, const contracts::BlockResult& result, const ExecutedBlock& parent,
              ExecutedBlock& executed, Status& status);
    using SealPart = std::function<void(std::size_t part, const contracts::BlockResult&)>;
    contracts::BlockResult apply_and_seal(const BlockHeader& header,
                                          const std::vector<const Transaction*>& transactions,
                                          const ExecutedBlock& parent, contracts::BlockTrace* trace,
                                          bool is_large, const SealPart& seal_part);
    Result<SharedExecution> run(const Block& block, std::vector<SharedTransaction> transactions,
                                const ExecutedBlock& parent);
    // Whether the block is executed now; kStateTooDeep and kRulesUnknown are passed on, to try again later.
    Result<bool> execute_now(const Block& block, const ExecutedBlock& parent);
    void execute_on(const SharedBlock& block, const SharedExecution& parent,
                    std::function<void(bool)> done);
    // Runs the build that waits, unless gathering pays; returns when to look again.
    Strand::Clock::time_point build_when_due();
    SharedBlock build_on(const consensus::BuildPayload& request, ReplicaIndex proposer,
                         const ExecutedBlock& parent);
    std::vector<SharedTransaction> choose(const consensus::BuildPayload& request, TimeMs time,
                                          const ExecutedBlock& parent);
    // Why the finalized state refuses a pooled transaction. An unfinalized parent may be replaced by another one, so its
    // refusal only keeps a transaction out of one block: the client must not be told "refused" of what may become final.
    [[nodiscard]] std::optional<Error> lasting_refusal(const Transaction& transaction) const;
    [[nodiscard]] bool in_ancestors(const TransactionId& id, const ExecutedBlock& tip) const;

    // Makes blocks durable that follow the head and each other; false when that failed.
    bool commit_together(const std::vector<SharedExecution>& blocks, const Bytes& certificate);
    Status append_all(const std::vector<SharedBlock>& blocks, const Bytes& certificate);
    Result<SharedExecution> make_restart(const SharedTransaction& order,
                                         const ExecutedBlock& parent);
    Result<SharedExecution> execute_certified(const Block& block, const ExecutedBlock& parent);
    // A commit has three steps. The second runs on the committer's strand, unless the executor waits for it anyway.
    void take_as_final(const std::vector<SharedExecution>& blocks);
    Status store(const std::vector<SharedExecution>& blocks, const Bytes& certificate);
    bool follow_up(const Status& stored);
    // Waits for the commit that is under way and follows it up; false when the node has failed.
    bool finish_commit();
    void set_head(const std::vector<SharedExecution>& blocks);
    void drop_conflicting();
    // Warns when the head has enacted rules that this program does not know; kRulesUnknown when they begin next.
    Status watch_rules();
    void fail_for_good(const Error& error);
    Status recover_genesis(const GenesisBlock& genesis);
    Status recover_genesis_state(const GenesisBlock& genesis);
    Status recover_heights(const GenesisBlock& genesis);
    Result<SharedExecution> load_stored(Height height, const GenesisBlock& genesis);
    Result<SharedExecution> stored_without_state(Height height, const GenesisBlock& genesis);

    ExecutorParts parts_;
    ExecutorEvents events_;
    Strand strand_{"executor"};
    bool failed_ = false;
    Committer committer_;
    SharedExecution final_;  // the last final block; the head, once it is durable
    std::map<BlockDigest, SharedExecution> tree_;  // that block and what stands above it
    std::map<BlockDigest, Checked> checked_;
    std::map<BlockDigest, Height> impossible_;             // cannot be executed here
    std::map<BlockDigest, std::vector<Waiting>> waiting_;  // by parent
    std::vector<std::function<void()>> too_deep_;          // to be tried again above a new head
    std::size_t batch_divisor_ = 1;
    std::optional<std::pair<Epoch, ReplicaIndex>>
        built_as_;            // who this node was when it last made a block
    TimeMs pool_expired_at_;  // set_head() alone uses it
    TimeMs rules_warned_at_;
    CarriedRecords carried_;
    Gathering gathering_{parts_.gather_max};
    std::function<void()> waiting_build_;
    Counters counters_;

    struct OnItsWay {
        BlockDigest digest;
        Height height;
        std::size_t transactions = 0;
        Strand::Clock::time_point executed;
    };
    mutable std::mutex head_mutex_;  // guards what follows
    SharedExecution head_;
    std::vector<OnItsWay> on_their_way_;  // executed above the head
};

}  // namespace sanquan::node
