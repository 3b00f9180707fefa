#include "node/runtime/effects_runner.h"

#include <algorithm>

#include "consensus/leader_schedule.h"
#include "ledger/base/limits.h"
#include "ledger/crypto/random.h"
#include "node/base/log.h"
#include "node/executor/block_rules.h"

namespace sanquan::node {
namespace {

using consensus::Effects;

constexpr std::size_t kStepsPerSync = 64;
// After a pause of the whole process time has not passed for the protocol: others have moved on anyway.
constexpr std::int64_t kTicksAtOnceMax = 200;
constexpr auto kIdleWake = std::chrono::milliseconds(250);

}  // namespace

EffectsRunner::EffectsRunner(RunnerParts parts)
    : parts_(std::move(parts)),
      skew_(parts_.drift),
      catch_up_({parts_.chain, parts_.verifier, parts_.executor, parts_.network,
                 parts_.restart_order,
                 [this](std::function<void()> task) { strand_.post(std::move(task)); },
                 [this](const consensus::Certificate& certificate, const BlockHeader& header) {
                     push(consensus::CaughtUp{certificate, facts_of(header)});
                     forget_final(header.epoch, header.height, certificate.subject.view);
                 },
                 [this] { follow_epoch(); }}) {}

void EffectsRunner::log_block_step(int step, const Chain& chain, const Block& block) {
    if (!log_enabled(LogLevel::kDebug)) {
        return;
    }
    for (const Bytes& raw : block.transactions) {
        if (const auto transaction = decode_transaction(raw, chain)) {
            log_step(step, transaction->id, block.header.height, block.header.view);
        }
    }
}

EffectsRunner::~EffectsRunner() { stop(); }

Result<consensus::EpochInfo> EffectsRunner::epoch_above(const ExecutedBlock& head) const {
    const EpochPlan::Span& span = head.epochs->at(head.height().next());
    consensus::EpochInfo info;
    info.epoch = span.validators.epoch;
    info.validators = static_cast<std::uint16_t>(span.validators.validators.size());
    info.base = genesis_block_digest(parts_.chain);
    if (parts_.vote_key != nullptr) {
        const auto& all = span.validators.validators;
        const auto own = std::find_if(all.begin(), all.end(), [&](const Validator& validator) {
            return validator.vote_key == parts_.vote_key->public_key();
        });
        if (own != all.end()) {
            info.own = ReplicaIndex{static_cast<std::uint16_t>(own - all.begin())};
        }
    }
    if (span.first.value > 0) {
        info.base_height = Height{span.first.value - 1};
        SANQUAN_TRY_ASSIGN(info.base, parts_.blocks.digest(info.base_height));
        SANQUAN_TRY_ASSIGN(const Bytes bytes, parts_.blocks.certificate(info.base_height));
        SANQUAN_TRY_ASSIGN(info.base_certificate, decode_certificate(bytes));
        if (is_of_restart(*info.base_certificate)) {
            info.base_certificate.reset();  // it would convince nobody: others catch up
        }
    }
    return info;
}

void EffectsRunner::enter_epoch(const ValidatorSet& validators) {
    epoch_ = validators;
    blocks_.begin_epoch(epoch_.epoch);
    log(LogLevel::kInfo, "epoch_entered",
        {{"epoch", epoch_.epoch},
         {"validators", std::uint64_t{epoch_.validators.size()}},
         {"role", own_ ? "votes" : "follows"}});
}

void EffectsRunner::follow_epoch() {
    const SharedExecution head = parts_.executor.head();
    const ValidatorSet& next = head->epochs->at(head->height().next()).validators;
    if (next.epoch <= epoch_.epoch || failed_) {
        return;
    }
    const auto info = epoch_above(*head);
    if (!info) {
        fail_for_good(info.error());
        return;
    }
    own_ = info->own;
    enter_epoch(next);
    push(consensus::EpochStarted{*info});
    tell_all_reach();
}

bool EffectsRunner::may_sign(Epoch epoch) const {
    // What an epoch that has ended still asked for: its other validators need it no more (SPEC 10.4).
    return own_ && parts_.vote_key != nullptr && epoch == epoch_.epoch;
}

Status EffectsRunner::start(const consensus::Timing& timing) {
    const SharedExecution head = parts_.executor.head();
    consensus::RestoredState state;
    SANQUAN_TRY_ASSIGN(state.epoch, epoch_above(*head));
    state.finalized.digest = state.epoch.base;
    state.finalized.height = state.epoch.base_height;
    own_ = state.epoch.own;
    enter_epoch(head->epochs->at(head->height().next()).validators);
    // The last block of the epoch that has a finalization of its own: a batch of commits shares the last one's.
    for (Height height = head->height(); height > state.epoch.base_height; --height.value) {
        SANQUAN_TRY_ASSIGN(const Bytes bytes, parts_.blocks.certificate(height));
        SANQUAN_TRY_ASSIGN(const auto certificate, decode_certificate(bytes));
        SANQUAN_TRY_ASSIGN(const BlockDigest digest, parts_.blocks.digest(height));
        if (certificate.subject.digest == digest) {
            state.finalized = {certificate.subject.view, digest, height, false, certificate};
            break;
        }
    }
    if (parts_.recorder != nullptr) {
        state.records = parts_.recorder->take_records();
        state.log_lost = parts_.recorder->log_lost();
        for (const SharedBlock& block : parts_.recorder->take_blocks()) {
            blocks_.keep(block);
        }
    }
    SANQUAN_TRY_ASSIGN(replica_, consensus::Replica::restore(timing, state));
    last_tick_ = Strand::Clock::now();
    tell_all_reach();
    strand_.post([this] {
        std::vector<Effects> steps{replica_->start()};
        run_unsynced(steps.front());
        if (persist(steps)) {
            run_synced(steps.front());
        }
    });
    strand_.start([this] { return after_batch(); });
    return {};
}

void EffectsRunner::stop() { strand_.stop(); }

EffectsRunner::Snapshot EffectsRunner::snapshot() const {
    const std::lock_guard lock(snapshot_mutex_);
    return snapshot_;
}

void EffectsRunner::on_work_changed() {
    if (!work_pending_ || !parts_.executor.work_pending()) {
        strand_.post([] {});  // after_batch looks
    }
}

Strand::Clock::time_point EffectsRunner::after_batch() {
    if (failed_) {
        return Strand::Clock::time_point::max();
    }
    run_ticks();
    ask_missing();
    update_work();
    drain();
    verified_.clear();
    publish();
    const auto now = Strand::Clock::now();
    const auto catch_up = catch_up_.on_tick(now);
    const auto tick = replica_->status().idle ? now + kIdleWake : last_tick_ + parts_.tick;
    return std::min(catch_up, tick);
}

void EffectsRunner::run_ticks() {
    const auto now = Strand::Clock::now();
    std::int64_t ticks = (now - last_tick_) / parts_.tick;
    last_tick_ += ticks * parts_.tick;
    ticks = std::min(ticks, kTicksAtOnceMax);
    // ORDER: before the events that ended the wait, else a timer that they start would be late at once.
    for (std::int64_t i = 0; i < ticks; ++i) {
        events_.push_front(consensus::TickElapsed{});
    }
}

void EffectsRunner::update_work() {
    const bool pending = parts_.executor.work_pending();
    if (pending != work_pending_) {
        work_pending_ = pending;
        push(consensus::WorkPending{pending});
    }
    if (!pending && parts_.executor.work_pending()) {
        // ORDER: it came before work_pending_ was written, so on_work_changed() may have seen what was there before.
        on_work_changed();
    }
}

void EffectsRunner::drain() {
    while (!events_.empty() && !failed_) {
        std::vector<Effects> steps;
        while (!events_.empty() && steps.size() < kStepsPerSync) {
            const consensus::Event event = std::move(events_.front());
            events_.pop_front();
            steps.push_back(replica_->step(event));
            run_unsynced(steps.back());
        }
        // ORDER: persist before send, else a crash lets us vote twice. One sync serves all steps of the batch.
        if (!persist(steps)) {
            return;
        }
        for (Effects& effects : steps) {
            run_synced(effects);
        }
    }
}

bool EffectsRunner::persist(std::vector<Effects>& steps) {
    std::vector<consensus::Persist> records;
    for (const Effects& effects : steps) {
        records.insert(records.end(), effects.persist.begin(), effects.persist.end());
    }
    if (records.empty()) {
        return true;
    }
    SANQUAN_ASSERT(parts_.recorder != nullptr);
    const auto missing = parts_.recorder->persist(
        records, [this](const BlockDigest& digest) { return find_block(digest); }, blocks_);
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

void EffectsRunner::run_unsynced(const Effects& effects) {
    for (const auto& check : effects.check) {
        ask_check(check.proposal);
    }
    for (const auto& execute : effects.execute) {
        ask_execute(execute.digest);
    }
    for (const auto& build : effects.build) {
        ask_build(build);
    }
    for (const auto& fetch : effects.fetch) {
        ask_block(fetch);
    }
    for (const auto& commit : effects.commit) {
        ask_commit(commit);
    }
    if (!effects.catch_up.empty()) {
        catch_up_.begin();
    }
    for (std::size_t i = 0; i < effects.draw_nonce.size(); ++i) {
        consensus::Nonce nonce{};
        const Bytes drawn = random_bytes(nonce.size());
        std::copy(drawn.begin(), drawn.end(), nonce.begin());
        push(consensus::NonceDrawn{nonce});
    }
    for (const auto& evidence : effects.evidence) {
        report(evidence);
    }
}

void EffectsRunner::run_synced(Effects& effects) {
    for (const auto& proposal : effects.sign_proposals) {
        sign(proposal);
    }
    for (const auto& vote : effects.sign_votes) {
        sign(vote);
    }
    for (const auto& report : effects.reports) {
        sign(report);
    }
    for (const auto& message : effects.send) {
        send(message);
    }
}

void EffectsRunner::sign(const consensus::Vote& vote) {
    if (!may_sign(vote.epoch)) {
        return;
    }
    push(consensus::VoteSigned{
        {vote, *own_, parts_.vote_key->sign(signed_bytes(parts_.chain, vote))}});
    if (const SharedBlock block = blocks_.find(vote.digest)) {
        log_block_step(7, parts_.chain, *block);
    }
}

void EffectsRunner::sign(const consensus::Proposal& proposal) {
    if (!may_sign(proposal.epoch)) {
        return;
    }
    push(consensus::ProposalSigned{
        {proposal, parts_.vote_key->sign(signed_bytes(parts_.chain, proposal))}});
}

void EffectsRunner::sign(const consensus::SignReport& report) {
    if (!may_sign(report.report.epoch)) {
        return;
    }
    const consensus::SignedViewReport message{
        report.report, parts_.vote_key->sign(signed_bytes(parts_.chain, report.report))};
    send_frame(report.to, encode_peer_message(ConsensusMessage{message, {}}));
}

void EffectsRunner::send(const consensus::Send& send) {
    const auto* proposal = std::get_if<consensus::SignedProposal>(&send.message);
    if (proposal == nullptr) {
        send_frame(send.to, encode_peer_message(ConsensusMessage{send.message, {}}),
                   /*followers_too=*/true);
        return;
    }
    // BOUND: a question of a few bytes asks for a whole block. Who does not read gets none made.
    const auto* asker = std::get_if<PeerNumber>(&send.to);
    if (asker != nullptr && !parts_.network.has_room(*asker, Lane::kConsensus)) {
        return;
    }
    // SECURITY: prices and terms go to listed nodes alone (docs/THREAT_MODEL.md).
    if (const SharedFrame frame = frame_of(*proposal)) {
        send_frame(send.to, frame, /*followers_too=*/false);
    }
}

SharedFrame EffectsRunner::frame_of(const consensus::SignedProposal& proposal) {
    if (!sent_ || sent_->first != proposal) {
        const SharedBlock block = find_block(proposal.proposal.digest);
        if (block == nullptr) {
            return nullptr;  // final and gone from memory; whoever still asks will be told of the finalization
        }
        sent_ = {proposal, encode_peer_message(ConsensusMessage{proposal, block->raw})};
    }
    return sent_->second;
}

void EffectsRunner::send_frame(const consensus::Target& to, const SharedFrame& frame,
                               bool followers_too) {
    if (std::holds_alternative<consensus::Everyone>(to)) {
        parts_.network.broadcast(Lane::kConsensus, frame, followers_too);
    } else if (const auto* index = std::get_if<ReplicaIndex>(&to)) {
        if (index->value < validators().size()) {
            parts_.network.send(validators()[index->value].name, Lane::kConsensus, frame);
        }
    } else {
        parts_.network.send(std::get<PeerNumber>(to), Lane::kConsensus, frame);
    }
}

void EffectsRunner::ask_check(const consensus::Proposal& proposal) {
    const SharedBlock block = find_block(proposal.digest);
    if (block == nullptr) {
        return;  // the block came with the proposal, or stands too far above the head
    }
    log_block_step(6, parts_.chain, *block);
    // BOUND: whoever waits for the answer does not hold the block (block_memory.h does).
    const consensus::BlockFacts facts = facts_of(block->header);
    parts_.executor.check(proposal, block, [this, proposal, facts](bool ok) {
        strand_.post([this, proposal, facts, ok] {
            push(consensus::PayloadChecked{proposal.view, proposal.digest, ok, facts});
        });
    });
}

void EffectsRunner::ask_execute(const BlockDigest& digest) {
    const SharedBlock block = find_block(digest);
    if (block == nullptr) {
        execute_when_here_.add(digest, parts_.executor.head()->height(), Strand::Clock::now());
        return;
    }
    if (blocks_.find(digest) != nullptr) {
        blocks_.keep(block);  // a certificate asks for it
    }
    parts_.executor.execute(block, [this, digest](bool ok) {
        strand_.post([this, digest, ok] { push(consensus::PayloadExecuted{digest, ok}); });
    });
}

void EffectsRunner::ask_missing() {
    const auto count = static_cast<std::uint32_t>(validators().size());
    for (const auto& [digest, turn] :
         execute_when_here_.due(parts_.executor.head()->height(), Strand::Clock::now())) {
        if (find_block(digest) != nullptr) {
            execute_when_here_.arrived(digest);
            ask_execute(digest);
            continue;
        }
        ReplicaIndex from{static_cast<std::uint16_t>((digest.octets[0] + turn) % count)};
        if (from == own_) {
            from = ReplicaIndex{static_cast<std::uint16_t>((from.value + 1U) % count)};
        }
        wanted_blocks_.insert(digest);
        send_frame(from, encode_peer_message(FetchBlockMessage{digest}));
    }
}

void EffectsRunner::ask_build(const consensus::BuildPayload& request) {
    if (!may_sign(request.epoch)) {
        return;
    }
    parts_.executor.build(request, *own_, [this, view = request.view](const SharedBlock& block) {
        if (block == nullptr) {
            return;
        }
        strand_.post([this, view, block] {
            blocks_.keep(block);
            push(consensus::PayloadBuilt{view, block->digest, facts_of(block->header)});
        });
    });
}

void EffectsRunner::ask_block(const consensus::FetchBlock& request) {
    if (const SharedBlock block = find_block(request.digest)) {
        push(consensus::BlockAvailable{block->digest, facts_of(block->header)});
        return;
    }
    wanted_blocks_.insert(request.digest);
    send_frame(request.from, encode_peer_message(FetchBlockMessage{request.digest}));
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
                                   const consensus::Vote& subject = finalization.subject;
                                   forget_final(subject.epoch, height, subject.view);
                                   follow_epoch();
                                   if (!stored || parts_.recorder == nullptr || failed_) {
                                       return;
                                   }
                                   const Status status =
                                       parts_.recorder->on_finalized(finalization, height);
                                   if (!status) {
                                       fail_for_good(status.error());
                                   }
                               });
                           });
}

// Both signed halves stand in the log line, in the frames that brought them: whoever reads it can check them without
// us.
void EffectsRunner::report(const consensus::Evidence& evidence) {
    ++evidence_;
    std::visit(
        [&](const auto& halves) {
            const auto frame = [](const auto& half) {
                return to_hex(*encode_peer_message(ConsensusMessage{consensus::Message{half}, {}}));
            };
            log(LogLevel::kError, "evidence",
                {{"kind", static_cast<std::uint64_t>(evidence.kind)},
                 {"first", frame(halves.first)},
                 {"second", frame(halves.second)},
                 {"action", "a validator broke the protocol; tell the leading group"}});
        },
        evidence.proof);
}

SharedBlock EffectsRunner::find_block(const BlockDigest& digest) const {
    if (SharedBlock block = blocks_.find(digest)) {
        return block;
    }
    const auto height = parts_.blocks.find_block(digest);
    if (!height || height->value == 0) {
        return nullptr;
    }
    auto raw = parts_.blocks.block(*height);
    if (!raw) {
        return nullptr;
    }
    auto block = decode_block(std::move(*raw), parts_.chain);
    return block ? std::make_shared<const Block>(std::move(*block)) : nullptr;
}

void EffectsRunner::arrived(const BlockDigest& digest) {
    if (blocks_.find(digest) != nullptr && execute_when_here_.arrived(digest)) {
        ask_execute(digest);
    }
}

void EffectsRunner::forget_final(Epoch epoch, Height height, View view) {
    blocks_.forget_final(height, epoch == epoch_.epoch ? view : View{});
    execute_when_here_.forget_final(height);
    if (blocks_.empty() && execute_when_here_.size() == 0) {
        wanted_blocks_.clear();
    }
}

consensus::BlockFacts EffectsRunner::facts_of(const BlockHeader& header) const {
    return {header.epoch, header.view, header.height, header.parent, header.is_boundary()};
}

void EffectsRunner::publish() {
    const consensus::ReplicaStatus status = replica_->status();
    if (status.views_failed > views_failed_) {
        views_failed_ = status.views_failed;
        const View failed{status.view.value - 1};
        if (own_ == consensus::leader_of(status.epoch, failed,
                                         static_cast<std::uint16_t>(validators().size()))) {
            parts_.executor.on_own_view_failed();
        }
        log(LogLevel::kInfo, "view_failed",
            {{"view", status.view}, {"timeout_ticks", std::uint64_t{status.timeout_ticks}}});
    }
    const std::lock_guard lock(snapshot_mutex_);
    snapshot_.replica = status;
    snapshot_.evidence = evidence_;
    snapshot_.ahead_ms = skew_.ahead_ms();
    snapshot_.vote_log_bytes = parts_.recorder == nullptr ? 0 : parts_.recorder->size_bytes();
}

void EffectsRunner::fail_for_good(const Error& error) {
    if (!failed_.exchange(true)) {
        log(LogLevel::kError, "vote_log_failed",
            {{"why", to_string(error)}, {"action", "the node stops; nothing more is signed"}});
        parts_.on_failure(error);
    }
}

}  // namespace sanquan::node
