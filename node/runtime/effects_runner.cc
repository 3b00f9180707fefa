#include "node/runtime/effects_runner.h"

#include <algorithm>

#include "consensus/leader_schedule.h"
#include "ledger/crypto/random.h"
#include "node/base/log.h"
#include "node/runtime/stored_epoch.h"

namespace sanquan::node {
namespace {

using consensus::Effects;

constexpr std::size_t kStepsPerSync = 64;
constexpr std::uint64_t kVoteLogAlarmBytes = std::uint64_t{1} << 30U;
constexpr auto kIdleWake = std::chrono::milliseconds(250);

consensus::Nonce draw_nonce() {
    consensus::Nonce nonce{};
    const Bytes drawn = random_bytes(nonce.size());
    std::copy(drawn.begin(), drawn.end(), nonce.begin());
    return nonce;
}

}  // namespace

Strand::Clock::time_point EffectsRunner::after_batch() {
    if (failed_) {
        return Strand::Clock::time_point::max();
    }
    blocks_.fetch_missing();
    update_work();
    events_.push_ticks();
    run_events();
    input_.forget_verified();
    publish();
    const auto now = Strand::Clock::now();
    if (blocks_.take_catch_up(now)) {
        catch_up_.begin();
    }
    const auto catch_up = catch_up_.on_tick(now);
    const auto tick = replica_->status().idle ? now + kIdleWake : events_.next_tick();
    return std::min(catch_up, tick);
}

void EffectsRunner::run_events() {
    while (!events_.empty() && !failed_) {
        std::vector<Effects> steps;
        while (!events_.empty() && steps.size() < kStepsPerSync) {
            steps.push_back(replica_->step(events_.pop()));
            begin(steps.back());
        }
        carry_out(steps);
    }
}

void EffectsRunner::carry_out(std::vector<Effects>& steps) {
    // ORDER: persist first; otherwise a crash lets us vote twice. One sync serves all steps of the batch.
    if (!persist(steps)) {
        return;
    }
    for (const Effects& effects : steps) {
        outbox_.sign(effects);
        outbox_.send(effects);
    }
}

bool EffectsRunner::persist(std::vector<Effects>& steps) {
    if (parts_.recorder != nullptr && replica_->status().halted &&
        !parts_.recorder->marks().is_halted()) {
        if (const Status marked = parts_.recorder->marks().mark_halted(); !marked) {
            fail_for_good(marked.error());
            return false;
        }
    }
    std::vector<consensus::Persist> records;
    for (const Effects& effects : steps) {
        records.insert(records.end(), effects.persist.begin(), effects.persist.end());
    }
    if (records.empty()) {
        return true;
    }
    SANQUAN_ASSERT(parts_.recorder != nullptr);
    const auto missing = parts_.recorder->persist(
        records, [this](const BlockDigest& digest) { return blocks_.find(digest); },
        blocks_.memory());
    if (!missing) {
        fail_for_good(missing.error());
        return false;
    }
    // SECURITY: a vote that is not recorded leaves nowhere (SPEC 8.1, 8.4); the others end the view without it.
    const auto withheld = [&](const auto& statement) {
        return missing->contains(statement.digest);
    };
    for (Effects& effects : steps) {
        std::erase_if(effects.sign_votes, withheld);
        std::erase_if(effects.sign_proposals, withheld);
    }
    for (const BlockDigest& digest : *missing) {
        log(LogLevel::kWarn, "vote_withheld",
            {{"block", digest.hex()}, {"why", "the block has gone from memory"}});
    }
    return true;
}

void EffectsRunner::begin(const Effects& effects) {
    for (const auto& check : effects.check) {
        blocks_.check(check.proposal);
    }
    for (const auto& execute : effects.execute) {
        blocks_.execute(execute.digest);
    }
    for (const auto& build : effects.build) {
        blocks_.build(build);
    }
    for (const auto& fetch : effects.fetch) {
        blocks_.fetch(fetch);
    }
    for (const auto& commit : effects.commit) {
        ask_commit(commit);
    }
    if (!effects.catch_up.empty()) {
        catch_up_.begin();
    }
    for (std::size_t i = 0; i < effects.draw_nonce.size(); ++i) {
        events_.push(consensus::NonceDrawn{draw_nonce()});
    }
    for (const auto& evidence : effects.evidence) {
        evidence_.add(evidence, membership_);
    }
}

void EffectsRunner::ask_commit(const consensus::Commit& commit) {
    std::vector<BlockDigest> digests;
    digests.reserve(commit.blocks.size());
    for (const auto& block : commit.blocks) {
        digests.push_back(block.digest);
    }
    const consensus::Certificate& finalization = commit.finalization;
    const Height height = commit.blocks.back().facts.height;
    parts_.executor.commit(std::move(digests), encode_certificate(finalization),
                           [this, finalization, height](bool stored) {
                               strand_.post([this, finalization, height, stored] {
                                   on_committed(finalization, height, stored);
                               });
                           });
}

void EffectsRunner::on_committed(const consensus::Certificate& finalization, Height height,
                                 bool stored) {
    const consensus::Vote& subject = finalization.subject;
    blocks_.forget_final(subject.epoch, height, subject.view);
    follow_epoch();
    if (!stored || parts_.recorder == nullptr || failed_) {
        return;
    }
    const Status status = parts_.recorder->on_finalized(finalization, height);
    if (!status) {
        fail_for_good(status.error());
    }
}

void EffectsRunner::follow_epoch() {
    const SharedExecution head = parts_.executor.head();
    const ValidatorSet& next = head->epochs->at(head->height().next()).validators;
    if (next.epoch <= membership_.epoch || failed_) {
        return;
    }
    const auto info = load_epoch(parts_, *head);
    if (!info) {
        fail_for_good(info.error());
        return;
    }
    enter_epoch(next, info->own);
    events_.push(consensus::EpochStarted{*info});
    input_.tell_all_reach();
}

void EffectsRunner::enter_epoch(const ValidatorSet& validators, std::optional<ReplicaIndex> own) {
    membership_ = {validators.epoch, validators.validators, own};
    blocks_.begin_epoch();
    log(LogLevel::kInfo, "epoch_entered",
        {{"epoch", membership_.epoch},
         {"validators", std::uint64_t{membership_.count()}},
         {"role", membership_.own ? "votes" : "follows"}});
}

EffectsRunner::EffectsRunner(RunnerParts parts)
    : parts_(std::move(parts)),
      catch_up_({parts_.chain, parts_.verifier, parts_.executor, parts_.network,
                 parts_.restart_order,
                 [this](std::function<void()> task) { strand_.post(std::move(task)); },
                 [this](const consensus::Certificate& certificate, const BlockHeader& header) {
                     events_.push(consensus::CaughtUp{certificate, facts_of(header)});
                     blocks_.forget_final(header.epoch, header.height, certificate.subject.view);
                 },
                 [this] { follow_epoch(); }, parts_.post_to_worker}),
      input_(parts_, membership_,
             {events_, blocks_, catch_up_, [this](const consensus::Message& message) {
                  return !failed_ && replica_->wants(message);
              }}) {}

EffectsRunner::~EffectsRunner() { stop(); }

Status EffectsRunner::start(const consensus::Timing& timing) {
    const SharedExecution head = parts_.executor.head();
    SANQUAN_TRY_ASSIGN(auto state, load_replica_state(parts_, *head));
    enter_epoch(head->epochs->at(head->height().next()).validators, state.epoch.own);
    if (parts_.recorder != nullptr) {
        state.records = parts_.recorder->take_records();
        state.log_lost = parts_.recorder->log_lost();
        for (const SharedBlock& block : parts_.recorder->take_blocks()) {
            blocks_.add_restored(block);
        }
    }
    SANQUAN_TRY_ASSIGN(replica_, consensus::Replica::restore(timing, state));
    events_.start_clock();
    input_.tell_all_reach();
    strand_.post([this] {
        std::vector<Effects> steps{replica_->start()};
        begin(steps.front());
        carry_out(steps);
    });
    outbox_.start();
    strand_.start([this] { return after_batch(); });
    return {};
}

void EffectsRunner::stop() {
    strand_.stop();
    outbox_.stop();
}

void EffectsRunner::hold_catch_up(bool is_held) {
    strand_.post([this, is_held] { catch_up_.hold(is_held); });
}

void EffectsRunner::on_work_changed() {
    if (!work_pending_ || !parts_.executor.work_pending()) {
        strand_.post([] {});  // after_batch looks
    }
}

void EffectsRunner::update_work() {
    const bool pending = parts_.executor.work_pending();
    if (pending != work_pending_) {
        work_pending_ = pending;
        // ORDER: ahead of the news that a block is executed. Otherwise the next leader proposes for work that this block
        // has taken, and its empty block competes with the finalize votes.
        events_.push_first(consensus::WorkPending{pending});
    }
    if (!pending && parts_.executor.work_pending()) {
        // ORDER: it came before work_pending_ was written, so on_work_changed() may have seen what was there before.
        on_work_changed();
    }
}

void EffectsRunner::publish() {
    const consensus::ReplicaStatus status = replica_->status();
    outbox_.follow(status);
    if (status.views_failed > views_failed_) {
        views_failed_ = status.views_failed;
        const View failed{status.view.value - 1};
        if (membership_.own == consensus::leader_of(status.epoch, failed, membership_.count())) {
            parts_.executor.on_own_view_failed();
        }
        log(LogLevel::kInfo, "view_failed",
            {{"view", status.view}, {"timeout_ticks", std::uint64_t{status.timeout_ticks}}});
    }
    const std::lock_guard lock(snapshot_mutex_);
    snapshot_.replica = status;
    snapshot_.votes_heard = input_.votes_heard();
    snapshot_.claims = catch_up_.claims();
    snapshot_.awaits_snapshot = catch_up_.is_held();
    snapshot_.ahead_ms = input_.skew().ahead_ms();
    const std::uint64_t log_bytes = parts_.recorder == nullptr ? 0 : parts_.recorder->size_bytes();
    if (log_bytes / kVoteLogAlarmBytes > snapshot_.vote_log_bytes / kVoteLogAlarmBytes) {
        log(LogLevel::kError, "vote_log_large",
            {{"bytes", log_bytes},
             {"action", "do not delete it; the next final block shrinks it; run sanquan doctor"}});
    }
    snapshot_.vote_log_bytes = log_bytes;
}

EffectsRunner::Snapshot EffectsRunner::snapshot() const {
    const std::lock_guard lock(snapshot_mutex_);
    return snapshot_;
}

void EffectsRunner::fail_for_good(const Error& error) {
    if (!failed_.exchange(true)) {
        outbox_.fall_silent();
        log(LogLevel::kError, "vote_log_failed",
            {{"why", to_string(error)}, {"action", "the node stops; nothing more is signed"}});
        parts_.on_failure(error);
    }
}

}  // namespace sanquan::node
