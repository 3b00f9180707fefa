#include "node/executor/executor.h"

#include <algorithm>
#include <mutex>
#include <utility>

#include "ledger/base/limits.h"
#include "node/base/log.h"
#include "node/executor/admission_view.h"
#include "node/executor/processor_watch.h"

namespace sanquan::node {
namespace {

using consensus::TimeVerdict;

constexpr std::size_t kBatchDivisorMax = 64;
// Longer than a view takes that succeeds; after it a block that was not finalized counts as lost.
constexpr auto kOnItsWayLimit = std::chrono::milliseconds(300);

}  // namespace

Executor::Executor(ExecutorParts parts, ExecutorEvents events)
    : parts_(std::move(parts)), events_(std::move(events)) {}

Executor::~Executor() { stop(); }

void Executor::start() {
    committer_.start();
    strand_.start([this] { return build_when_due(); });
}

void Executor::stop() {
    strand_.stop();
    committer_.stop();
}

SharedExecution Executor::head() const {
    const std::lock_guard lock(head_mutex_);
    return head_;
}

void Executor::look(std::function<void(const ExecutedBlock&)> look) {
    strand_.post([this, look = std::move(look)] {
        finish_commit();
        look(*head());
    });
}

void Executor::on_own_view_failed() {
    strand_.post([this] { batch_divisor_ = std::min(batch_divisor_ * 2, kBatchDivisorMax); });
}

bool Executor::work_pending() const {
    const auto now = Strand::Clock::now();
    const std::size_t pooled = parts_.pool.size();
    const std::lock_guard lock(head_mutex_);
    std::size_t covered = 0;
    bool sealing = false;
    for (const OnItsWay& block : on_their_way_) {
        if (now - block.executed < kOnItsWayLimit) {
            covered += block.transactions;
            sealing = true;
        }
    }
    const bool unsealed = head_->height().value > 0 && !head_->is_empty();
    const bool epoch_ahead = head_->epochs->latest().first > head_->height().next();
    return pooled > covered || ((unsealed || epoch_ahead) && !sealing);
}

SharedExecution Executor::find(const BlockDigest& digest) const {
    const auto found = tree_.find(digest);
    return found == tree_.end() ? nullptr : found->second;
}

void Executor::with_parent(const BlockDigest& parent, Height height, Resume resume) {
    if (const auto executed = find(parent)) {
        resume(executed);
    } else if (height <= final_->height() || impossible_.contains(parent)) {
        resume(nullptr);
    } else {
        waiting_[parent].push_back({height, std::move(resume)});
    }
}

void Executor::check(const consensus::Proposal& proposal, SharedBlock block,
                     std::function<void(TimeVerdict)> done) {
    // Read now, so that a queue in this node does not make the proposal look backdated.
    const TimeMs arrived = parts_.wall_clock();
    strand_.post([this, proposal, arrived, block = std::move(block),
                  done = std::move(done)]() mutable {
        const std::weak_ptr<const Block> held = block;
        with_parent(block->header.parent, block->header.height,
                    [this, proposal, arrived, held, done](const SharedExecution& parent) {
                        const SharedBlock here = held.lock();
                        if (here == nullptr) {
                            return;
                        }
                        const TimeVerdict verdict = parent == nullptr
                                                        ? TimeVerdict::kRefused
                                                        : judge(proposal, *here, *parent, arrived);
                        if (failed_) {
                            return;  // an answer would become a vote about the block
                        }
                        done(verdict);
                        if (verdict == TimeVerdict::kTimely) {
                            // Most blocks that may be voted for become final: execute while the votes travel.
                            execute_on(here, parent, [](bool) {});
                        }
                    });
    });
}

// Time governs notarize votes alone; a certified block is executed whatever its time.
TimeVerdict Executor::judge(const consensus::Proposal& proposal, const Block& block,
                            const ExecutedBlock& parent, TimeMs arrived) {
    const TimeVerdict verdict = consensus::judge_time(
        {parent.time(), block.header.time, block.transactions.empty()}, arrived,
        {static_cast<std::uint64_t>(parts_.drift.count()), parts_.behind_ms});
    if (verdict != TimeVerdict::kTimely) {
        const std::string why = block.header.time > arrived ? "time lies ahead of this node's clock"
                                                            : "time lies behind this node's clock";
        const bool refused = verdict == TimeVerdict::kRefused;
        log(LogLevel::kWarn, refused ? "proposal_refused" : "proposal_doubted",
            {{"height", block.header.height},
             {"view", proposal.view},
             {"why", refused ? "BLOCK_INVALID: " + why : why},
             {"time_ms", block.header.time.value},
             {"clock_ms", arrived.value},
             {"action", "compare the validators' clocks"}});
    }
    return verdict != TimeVerdict::kRefused && check_now(proposal, block, parent)
               ? verdict
               : TimeVerdict::kRefused;
}

bool Executor::check_now(const consensus::Proposal& proposal, const Block& block,
                         const ExecutedBlock& parent) {
    const auto refuse = [&](const std::string& why) {
        log(LogLevel::kWarn, "proposal_refused",
            {{"height", block.header.height}, {"view", proposal.view}, {"why", why}});
        return false;
    };
    if (failed_) {
        return false;
    }
    if (!proposal.is_reproposal() &&
        (block.header.view != proposal.view || block.header.proposer != proposal.leader)) {
        return refuse("BLOCK_INVALID: view or proposer is not the proposal's");
    }
    if (block.header.epoch != proposal.epoch) {
        return refuse("BLOCK_INVALID: epoch is not the proposal's");
    }
    // SPEC 1.5: counted from what is stored, which a power cut does not take back.
    const auto is_too_far = [&] {
        return block.header.height.value + (block.transactions.empty() ? 0 : 1) >
               head()->height().value + limits::kUnfinalizedDepthMax;
    };
    if (is_too_far()) {
        committer_.wait();
    }
    if (is_too_far()) {
        return refuse("BLOCK_INVALID: too far above the last final block");
    }
    if (const Status known = contracts::check_rules_known(*parent.state, block.header.height);
        !known) {
        return refuse(to_string(known.error()));
    }
    const ProcessorWatch watch(counters_.check_us);
    auto transactions = validate(block, parent, /*is_certified=*/false);
    if (!transactions) {
        // It cannot vouch for the block, but follows if a quorum certifies it. The store has reported the fault.
        if (transactions.error().code == Code::kCorrupt && parts_.blocks.is_damaged()) {
            return false;
        }
        if (is_operating_failure(transactions.error())) {
            fail_for_good(transactions.error());
            return false;
        }
        return refuse(to_string(transactions.error()));
    }
    // Under version 1 a faulty leader could otherwise shut out the nodes that cannot read an upgrade proposal.
    if (!proposal.is_reproposal() &&
        contracts::rules_at(*parent.state, block.header.height) == kFirstRules) {
        for (const SharedTransaction& transaction : *transactions) {
            if (const Status ready = parts_.upgrade_barrier.check(*transaction, parent); !ready) {
                return refuse(to_string(ready.error()));
            }
        }
    }
    checked_[block.digest] = {block.header.height, std::move(*transactions)};
    return true;
}

Result<std::vector<SharedTransaction>> Executor::validate(const Block& block,
                                                          const ExecutedBlock& parent,
                                                          bool is_certified) const {
    SANQUAN_TRY(check_header(parts_.chain, block.header, parent));
    const auto is_final = [&](const TransactionId& id) -> Result<bool> {
        const auto place = parts_.blocks.find_transaction(id);
        // Where the index is damaged, a quorum's word that the transaction is new must do.
        if (place || place.error().code == Code::kNotFound ||
            (is_certified && place.error().code == Code::kCorrupt)) {
            return place.has_value();
        }
        return tl::unexpected(place.error());
    };
    const TransactionRules rules{parts_.chain, parts_.pool, parts_.workers, parts_.signature_check,
                                 is_final};
    return check_transactions(rules, block, parent,
                              [&](const TransactionId& id) { return in_ancestors(id, parent); });
}

bool Executor::in_ancestors(const TransactionId& id, const ExecutedBlock& tip) const {
    const auto holds = [&](const auto& block) {
        return std::ranges::binary_search(block->ids, id);
    };
    const ExecutedBlock* block = &tip;
    while (block->height() > final_->height()) {
        if (holds(block)) {
            return true;
        }
        block = tree_.at(block->header.parent).get();
    }
    return std::ranges::any_of(committer_.blocks(), holds);
}

void Executor::execute(SharedBlock block, std::function<void(bool)> done) {
    strand_.post([this, block = std::move(block), done = std::move(done)]() mutable {
        if (block->header.height <= final_->height()) {
            if (!finish_commit()) {
                return;
            }
            const auto stored = parts_.blocks.digest(block->header.height);
            if (!stored) {
                fail_for_good(stored.error());
                return;
            }
            done(*stored == block->digest);
            return;
        }
        with_parent(block->header.parent, block->header.height,
                    [this, block, done](const SharedExecution& parent) {
                        if (parent == nullptr) {
                            done(false);
                        } else {
                            execute_on(block, parent, done);
                        }
                    });
    });
}

void Executor::execute_on(const SharedBlock& block, const SharedExecution& parent,
                          std::function<void(bool)> done) {
    const auto executed = execute_now(*block, *parent);
    if (failed_) {
        return;  // an answer would become a vote about the block
    }
    if (executed) {
        done(*executed);
    } else {
        too_deep_.emplace_back([this, block, done = std::move(done)] {
            with_parent(block->header.parent, block->header.height,
                        [this, block, done](const SharedExecution& again) {
                            if (again == nullptr) {
                                done(false);
                            } else {
                                execute_on(block, again, done);
                            }
                        });
        });
    }
}

Result<bool> Executor::execute_now(const Block& block, const ExecutedBlock& parent) {
    if (find(block.digest) != nullptr) {
        return true;
    }
    if (failed_ || impossible_.contains(block.digest)) {
        return false;
    }
    // This is no verdict on the block. The node stops once the parent is final.
    SANQUAN_TRY(contracts::check_rules_known(*parent.state, block.header.height));
    std::vector<SharedTransaction> transactions;
    if (const auto checked = checked_.find(block.digest); checked != checked_.end()) {
        transactions = checked->second.transactions;
    } else {
        auto validated = validate(block, parent, /*is_certified=*/true);
        if (!validated && is_operating_failure(validated.error())) {
            // No verdict on the block, which others may well execute.
            fail_for_good(validated.error());
            return false;
        }
        if (!validated) {
            log(LogLevel::kError, "certified_block_invalid",
                {{"height", block.header.height}, {"why", to_string(validated.error())}});
            events_.on_diverged(validated.error(), parent);
            impossible_[block.digest] = block.header.height;
            return false;
        }
        transactions = std::move(*validated);
    }
    auto executed = run(block, std::move(transactions), parent);
    if (!executed) {
        if (executed.error().code == Code::kStateTooDeep) {
            return tl::unexpected(executed.error());
        }
        if (is_operating_failure(executed.error())) {
            fail_for_good(executed.error());
            return false;
        }
        impossible_[block.digest] = block.header.height;
        return false;
    }
    checked_.erase(block.digest);
    tree_[block.digest] = *executed;
    {
        const std::lock_guard lock(head_mutex_);
        on_their_way_.push_back({block.digest, block.header.height,
                                 (*executed)->transactions.size(), Strand::Clock::now()});
    }
    const auto resumed = waiting_.extract(block.digest);
    if (!resumed.empty()) {
        for (const Waiting& waiting : resumed.mapped()) {
            waiting.resume(*executed);
        }
    }
    return true;
}

void Executor::build(const consensus::BuildPayload& request, ReplicaIndex proposer,
                     std::function<void(SharedBlock)> done) {
    auto build = [this, request, proposer, done = std::move(done)] {
        // The replica builds on what is executed here: a parent that is not in the tree is not coming.
        const SharedExecution parent = find(request.parent);
        SharedBlock block =
            parent == nullptr || failed_ ? nullptr : build_on(request, proposer, *parent);
        if (failed_) {
            block = nullptr;  // made without what the store could not tell
        }
        done(block);
        if (block != nullptr) {
            execute_on(block, parent, [](bool) {});
        }
    };
    strand_.post([this, build = std::move(build)] {
        if (const auto earlier = std::exchange(waiting_build_, build)) {
            earlier();
        }
        build_when_due();
    });
}

Strand::Clock::time_point Executor::build_when_due() {
    if (waiting_build_) {
        if (const auto again = gathering_.wait(Strand::Clock::now(),
                                               {parts_.pool.arrivals(), parts_.pool.bytes()})) {
            return *again;
        }
        std::exchange(waiting_build_, nullptr)();
    }
    return Strand::Clock::time_point::max();
}

std::vector<SharedTransaction> Executor::choose(const consensus::BuildPayload& request, TimeMs time,
                                                const ExecutedBlock& parent) {
    if (request.empty_only) {
        return {};
    }
    const auto context = contracts::block_on(*parent.state, parts_.chain, request.height, time);
    BatchLimits limits = parts_.batch.for_block(batch_divisor_);
    limits.rules = context.rules;
    auto candidates = parts_.pool.batch(
        limits, [&](const TransactionId& id) { return in_ancestors(id, parent); });
    enum class Verdict : std::uint8_t { kFits, kNotHere, kFinalAlready, kRefused, kUnknown };
    std::vector<Verdict> verdicts(candidates.size(), Verdict::kNotHere);
    std::vector<Error> reasons(candidates.size(), Error{Code::kInternal, {}});
    parts_.workers.parallel_in_runs(candidates.size(), [&](std::size_t i) {
        const Transaction& candidate = *candidates[i].transaction;
        const auto place = parts_.blocks.find_transaction(candidate.id);
        if (place) {
            verdicts[i] = Verdict::kFinalAlready;
        } else if (place.error().code != Code::kNotFound) {
            verdicts[i] = Verdict::kUnknown;
            reasons[i] = place.error();
        } else if (const Status ready = parts_.upgrade_barrier.check(candidate, parent); !ready) {
            verdicts[i] = Verdict::kRefused;
            reasons[i] = ready.error();
        } else if (AdmissionView(parent).admit_again(candidate, context, candidates[i].admission)) {
            verdicts[i] = Verdict::kFits;
        } else if (const auto lasting = lasting_refusal(candidate)) {
            verdicts[i] = Verdict::kRefused;
            reasons[i] = *lasting;
        }
    });
    std::vector<SharedTransaction> chosen;
    std::vector<TransactionId> gone;
    std::vector<std::pair<TransactionId, Error>> evicted;
    for (std::size_t i = 0; i < candidates.size(); ++i) {
        if (verdicts[i] == Verdict::kUnknown) {
            fail_for_good(reasons[i]);
            return {};
        }
        if (verdicts[i] == Verdict::kFits) {
            chosen.push_back(std::move(candidates[i].transaction));
        } else if (verdicts[i] != Verdict::kNotHere) {
            gone.push_back(candidates[i].transaction->id);
            if (verdicts[i] == Verdict::kRefused) {
                evicted.emplace_back(gone.back(), reasons[i]);
            }
        }
    }
    parts_.pool.remove(gone);
    if (!evicted.empty()) {
        events_.on_evicted(evicted);
    }
    return chosen;
}

std::optional<Error> Executor::lasting_refusal(const Transaction& transaction) const {
    const auto admitted = contracts::check_admission(
        transaction,
        contracts::block_on(*final_->state, parts_.chain, final_->height().next(), final_->time()),
        *final_->state, was_verified);
    // Times are judged by finalized time alone, in set_head(): this node's clock may be wrong, the head's time is old.
    if (admitted || admitted.error().code == Code::kExpired ||
        admitted.error().code == Code::kWindowTooLong) {
        return std::nullopt;
    }
    return admitted.error();
}

SharedBlock Executor::build_on(const consensus::BuildPayload& request, ReplicaIndex proposer,
                               const ExecutedBlock& parent) {
    if (parent.epochs->at(request.height).validators.epoch != request.epoch) {
        return nullptr;  // asked for in an epoch that has ended meanwhile
    }
    if (!contracts::check_rules_known(*parent.state, request.height)) {
        return nullptr;
    }
    const TimeMs time =
        consensus::time_to_propose(parent.time(), parts_.wall_clock(), request.anchor);
    std::vector<SharedTransaction> transactions = choose(request, time, parent);
    std::vector<Bytes> raw;
    raw.reserve(transactions.size());
    for (const SharedTransaction& transaction : transactions) {
        raw.push_back(transaction->raw);
        log_step(5, transaction->id, request.height, request.view);
    }
    BlockHeader header = child_header(parts_.chain, parent, request.view);
    header.time = time;
    header.proposer = proposer;
    header.transactions_root = transactions_root(parts_.chain.hash, raw);
    Block block;
    block.header = header;
    block.header_bytes = encode_header(header);
    block.digest = block_digest(parts_.chain, block.header_bytes);
    block.raw = encode_block(block.header_bytes, raw);
    block.transactions = std::move(raw);
    SANQUAN_ASSERT(block.raw.size() <= limits::kBlockBytesMax);
    built_as_ = {header.epoch, proposer};
    checked_[block.digest] = {header.height, std::move(transactions)};
    return std::make_shared<const Block>(std::move(block));
}

void Executor::fail_for_good(const Error& error) {
    if (!failed_) {
        failed_ = true;
        log(LogLevel::kError,
            error.code == Code::kRulesUnknown ? "rules_unknown" : "storage_failed",
            {{"why", to_string(error)}, {"action", "the node stops; nothing more is signed"}});
        events_.on_failure(error);
    }
}

}  // namespace sanquan::node
