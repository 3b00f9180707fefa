#include "node/service/ledger_service_impl.h"

#include <algorithm>

#include "contracts/core/records.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/state_keys.h"
#include "ledger/model/wire_keys.h"
#include "ledger/store/storage_faults.h"
#include "node/base/log.h"
#include "node/base/outcome_unknown.h"
#include "node/service/past_view.h"
#include "node/service/prover.h"
#include "node/service/state_changes.h"
#include "node/service/state_replay.h"

namespace sanquan::node {
namespace {

// SECURITY: a shorter timeout waits for admission's answer. Otherwise a forged transaction would time out before it is
// refused, and its sender would not be charged for the signature check.
constexpr std::chrono::milliseconds kAdmissionWaitMax{10'000};

// Why this validator does not vote now and what ends it; empty when it may vote (consensus/SPEC.md, 9).
std::string abstaining_text(const consensus::ReplicaStatus& replica) {
    if (!replica.abstaining) {
        return {};
    }
    const std::string why =
        "votes of an earlier life may be missing from its log (init --after-loss or --joining, a "
        "restored "
        "directory, or a vote of its own that another node showed it); ";
    return why + (replica.threshold
                      ? "it votes again from view " + std::to_string(replica.threshold->value) +
                            " on, now is view " + std::to_string(replica.view.value)
                      : "it waits until a quorum of the other validators has told it their view");
}

StateSnapshot snapshot_of(const ExecutedBlock& block) {
    return {block.height(), block.time(), block.state->root(), block.state,
            [state = block.state](ByteView prefix, ByteView cursor, std::size_t limit) {
                return state->try_scan(prefix, cursor, limit);
            }};
}

}  // namespace

NodeStatus LedgerServiceImpl::status() const {
    const SharedExecution head = parts_.executor.head();
    const EffectsRunner::Snapshot consensus = parts_.runner.snapshot();
    NodeStatus status;
    status.height = head->height();
    status.time = head->time();
    status.view = consensus.replica.view;
    status.epoch = consensus.replica.epoch;
    status.state_root = head->state->root();
    status.role = parts_.role;
    status.name = parts_.name;
    status.peers_connected = static_cast<std::size_t>(
        std::ranges::count(parts_.network.connected(), false, &PeerInfo::is_silent));
    status.pool_transactions = parts_.pool.size();
    status.build = parts_.build;
    status.divergence = divergence_.text();
    if (status.divergence.empty() && consensus.replica.diverged) {
        // It passed as valid and broke an invariant when it was executed.
        status.divergence = "a final block above " +
                            std::to_string(consensus.replica.committed_height.value) +
                            " cannot be executed here";
    }
    status.diverged = !status.divergence.empty();
    if (consensus.replica.halted) {
        status.halted =
            "two certificates contradict each other: more validators are faulty than the ledger "
            "tolerates; this node's log holds the proof (event evidence). A validator stays halted "
            "until its operator removes votes/HALTED (docs/operate/recover.md)";
    }
    status.abstaining = abstaining_text(consensus.replica);
    if (const std::optional<Error> fault = parts_.runner.device_fault()) {
        status.device_fault = text(fault->code);
        status.abstaining = "the device of its vote key does not sign (" + status.device_fault +
                            "); the node's log says more";
    }
    return status;
}

HealthReadings LedgerServiceImpl::vitals() const {
    const SharedExecution head = parts_.executor.head();
    EffectsRunner::Snapshot consensus = parts_.runner.snapshot();
    HealthReadings now;
    now.status = status();
    now.votes_heard = std::move(consensus.votes_heard);
    now.claims = std::move(consensus.claims);
    const auto nodes = contracts::load_existing<wire::NodesRecord>(*head->state, keys::nodes());
    now.listed.insert(nodes.names().begin(), nodes.names().end());
    for (const Validator& one : head->epochs->at(head->height().next()).validators.validators) {
        now.listed.insert(one.name);
        now.validators.insert(one.name);
        const auto record = contracts::load<wire::NodeRecord>(*head->state, keys::node(one.name));
        if (record && record->has_vote_key() && from_wire(record->vote_key()) != one.vote_key) {
            now.rekeyed.insert(one.name);
        }
        now.has_listed_key |= parts_.vote_key != nullptr && one.vote_key == *parts_.vote_key;
    }
    for (const PeerInfo& peer : parts_.network.connected()) {
        if (peer.pinned && !peer.is_silent) {
            now.connected.insert(peer.name);
        }
    }
    now.awaits_snapshot = consensus.awaits_snapshot && !now.connected.empty();
    return now;
}

NodeHealth LedgerServiceImpl::health() const {
    NodeHealth verdict = watch_.judge(vitals(), HealthWatch::Clock::now());
    verdict.clock = parts_.wall_clock();
    verdict.signature_tables = parts_.verifier.uses_tables();
    verdict.table_alarm = parts_.verifier.table_alarm();
    return verdict;
}

std::vector<EvidenceEntry> LedgerServiceImpl::evidence() const {
    return parts_.runner.evidence().entries();
}

HealthWatch::Clock::time_point LedgerServiceImpl::watch_health(HealthWatch::Clock::time_point now) {
    if (now >= next_look_) {
        watch_.look(vitals(), now);
        // From the end of this look, because the log drops an event that repeats within a second.
        next_look_ = HealthWatch::Clock::now() + HealthWatch::kLookEvery;
    }
    return next_look_;
}

void LedgerServiceImpl::on_connected(const PeerInfo& peer) {
    if (peer.pinned) {
        const auto open = std::ranges::count(parts_.network.connected(), peer.key, &PeerInfo::key);
        watch_.on_connected(peer.name, open > 1, HealthWatch::Clock::now(),
                            parts_.runner.snapshot().votes_heard[peer.name]);
    }
}

OutcomeWaiters::Done LedgerServiceImpl::tallied(OutcomeWaiters::Done done) {
    return [this, answer = std::move(done),
            began = OutcomeWaiters::Clock::now()](Result<TransactionOutcome> outcome) {
        if (!outcome) {
            tally_.add_failure(outcome.error().code);
        } else if (outcome->height.value > 0 && !outcome->duplicate) {
            tally_.add_wait(OutcomeWaiters::Clock::now() - began);
        }
        answer(std::move(outcome));
    };
}

void LedgerServiceImpl::submit(Bytes raw, WaitFor wait, std::chrono::milliseconds timeout,
                               std::function<void(Result<TransactionOutcome>)> done) {
    done = tallied(std::move(done));
    if (wait == WaitFor::kAdmitted) {
        parts_.intake.submit(std::move(raw), {}, [this, done](Result<IntakeAnswer> answer) {
            if (!answer) {
                done(tl::unexpected(answer.error()));
                return;
            }
            if (answer->was_known) {
                auto known = find_transaction(answer->id);
                if (known) {
                    known->duplicate = known->height.value > 0;
                } else if (info(known.error().code).group != CodeGroup::kOperating) {
                    known = tl::unexpected(outcome_unknown(known.error()));
                }
                done(std::move(known));  // an error too: another node can tell
                return;
            }
            TransactionOutcome outcome;
            outcome.id = answer->id;
            done(std::move(outcome));
        });
        return;
    }
    const auto now = OutcomeWaiters::Clock::now();
    const auto deadline = now + timeout;
    const auto latest = now + std::max(timeout, kAdmissionWaitMax);
    const auto ticket = parts_.waiters.add(wait, latest, std::move(done));
    wake_for(latest);
    parts_.intake.submit(
        std::move(raw),
        // ORDER: watched before the pool has it, else the news could come before anyone listens.
        [this, ticket](const TransactionId& id) { parts_.waiters.watch(ticket, id); },
        [this, ticket, deadline, latest](Result<IntakeAnswer> answer) {
            if (!answer) {
                parts_.waiters.answer(ticket, tl::unexpected(answer.error()));
            } else if (answer->was_known) {
                answer_known(ticket, answer->id);
            }
            if (answer && deadline < latest) {
                parts_.waiters.shorten(ticket, deadline);
                wake_for(deadline);
            }
        });
}

void LedgerServiceImpl::wake_for(OutcomeWaiters::Clock::time_point deadline) const {
    if (parts_.waiters.is_earlier(deadline)) {
        parts_.on_deadline();
    }
}

void LedgerServiceImpl::answer_known(OutcomeWaiters::Ticket ticket, const TransactionId& id) {
    auto outcome = find_transaction(id);
    if (!outcome && outcome.error().code == Code::kHistoryPruned) {
        // It was executed before this node began: nothing more will come.
        parts_.waiters.answer(ticket, std::move(outcome));
        return;
    }
    if (outcome && outcome->height.value > 0) {
        outcome->duplicate = true;
        parts_.waiters.on_known_final(ticket, *outcome);
        // ORDER: the block that seals it may have come after the look above and before the ticket waited for a seal.
        if (!outcome->sealed && parts_.executor.head()->height() > outcome->height) {
            outcome->sealed = true;
            parts_.waiters.answer(ticket, std::move(*outcome));
        }
    }
}

Result<TransactionOutcome> LedgerServiceImpl::find_transaction(const TransactionId& id) const {
    TransactionOutcome outcome;
    outcome.id = id;
    // ORDER: the pool first: a transaction stands in its block before it leaves the pool.
    const bool is_pooled = parts_.pool.find(id).transaction != nullptr;
    const auto place = parts_.blocks.find_transaction(id);
    if (!place) {
        if (place.error().code == Code::kNotFound && is_pooled) {
            return outcome;
        }
        return tl::unexpected(place.error());
    }
    SANQUAN_TRY_ASSIGN(auto receipts, parts_.blocks.receipts(place->height));
    if (place->index >= receipts.size()) {
        return fail(Code::kCorrupt, "the index points beyond the block's receipts");
    }
    outcome.height = place->height;
    outcome.index = place->index;
    outcome.receipt = std::make_shared<const Bytes>(std::move(receipts[place->index]));
    outcome.sealed = parts_.executor.head()->height() > place->height;
    return outcome;
}

StateSnapshot LedgerServiceImpl::state() const { return snapshot_of(*parts_.executor.head()); }

Result<PastState> LedgerServiceImpl::state_at(Height at) const {
    const SharedExecution head = parts_.executor.head();
    if (at > head->height()) {
        return fail(Code::kNotFound, "height " + std::to_string(at.value) + "; the head is " +
                                         std::to_string(head->height().value));
    }
    if (at == head->height()) {
        return PastState{snapshot_of(*head), [] { return Status(); }};
    }
    SANQUAN_TRY_ASSIGN(const auto view, PastView::open(head->state, at));
    PastState past{{at, {}, {}, view, {}}, [view] { return view->failure(); }};
    past.state.time = genesis_header(parts_.genesis).time;
    if (at.value > 0) {
        SANQUAN_TRY_ASSIGN(const BlockHeader header, header_of(at));
        past.state.time = header.time;
    }
    SANQUAN_TRY_ASSIGN(const BlockHeader next, header_of(at.next()));
    past.state.root = next.state_root;
    return past;
}

StateReplay LedgerServiceImpl::replay() const {
    return make_state_replay([this] { return parts_.executor.head()->state; });
}

Status LedgerServiceImpl::walk_changes(Height from, const ChangesVisitor& visit) const {
    return walk_state_changes(*parts_.executor.head()->state, from, visit)
        .or_else(note_state_damage);
}

Result<BlockHeader> LedgerServiceImpl::header_of(Height height) const {
    SANQUAN_TRY_ASSIGN(Bytes raw, parts_.blocks.block(height));
    SANQUAN_TRY_ASSIGN(Block block, decode_block(std::move(raw), chain()));
    return block.header;
}

Result<StoredBlock> LedgerServiceImpl::block(Height height) const {
    StoredBlock stored;
    stored.height = height;
    SANQUAN_TRY_ASSIGN(stored.block, parts_.blocks.block(height));
    SANQUAN_TRY_ASSIGN(stored.certificate, parts_.blocks.certificate(height));
    SANQUAN_TRY_ASSIGN(stored.receipts, parts_.blocks.receipts(height));
    return stored;
}

Result<StoredBlock> LedgerServiceImpl::bare_block(Height height) const {
    StoredBlock stored;
    stored.height = height;
    SANQUAN_TRY_ASSIGN(stored.block, parts_.blocks.block(height));
    const auto certificate = parts_.blocks.certificate(height);
    if (certificate || certificate.error().code != Code::kHistoryPruned) {
        SANQUAN_TRY_ASSIGN(stored.certificate, certificate);
    }
    return stored;
}

Result<Bytes> LedgerServiceImpl::prove_receipt(const TransactionId& id) const {
    return Prover(parts_.genesis, parts_.blocks, parts_.state).receipt(id);
}

Result<Bytes> LedgerServiceImpl::prove_state(ByteView key, std::optional<Height> at) const {
    // A block that becomes final during the proof takes its state away, and the next attempt finds the new one.
    constexpr int kAttempts = 4;
    const Prover prover(parts_.genesis, parts_.blocks, parts_.state);
    for (int attempt = 1;; ++attempt) {
        Result<Bytes> proof = prover.state(key, at);
        if (proof || proof.error().code != Code::kNotSealed || attempt == kAttempts) {
            return proof;
        }
    }
}

Result<Bytes> LedgerServiceImpl::trust_file() const {
    return Prover(parts_.genesis, parts_.blocks, parts_.state).trust_file();
}

Result<Bytes> LedgerServiceImpl::checkpoint(std::optional<Height> at) const {
    // SECURITY: a node that does not agree with the chain vouches for nothing.
    const SigningKey* auditor = status().alarm().empty() ? parts_.audit_key : nullptr;
    return Prover(parts_.genesis, parts_.blocks, parts_.state).checkpoint(at, parts_.name, auditor);
}

Result<Bytes> LedgerServiceImpl::prove_consistency(Height older, Height newer) const {
    return Prover(parts_.genesis, parts_.blocks, parts_.state).consistency(older, newer);
}

std::uint64_t LedgerServiceImpl::subscribe(std::function<void(Height)> on_block) {
    const std::lock_guard lock(mutex_);
    subscribers_.emplace(next_handle_, std::move(on_block));
    return next_handle_++;
}

void LedgerServiceImpl::unsubscribe(std::uint64_t handle) {
    const std::lock_guard lock(mutex_);
    subscribers_.erase(handle);
}

void LedgerServiceImpl::on_final(const ExecutedBlock& block) {
    for (const SharedTransaction& transaction : block.transactions) {
        log_step(10, transaction->id, block.height(), block.header.view);
    }
    if (block.trace != nullptr) {
        traces_.add(block.height(), block.trace);
    }
    parts_.waiters.on_final(block);
    tally_.add_receipts(block.receipts);
    std::vector<std::function<void(Height)>> listeners;
    {
        const std::lock_guard lock(mutex_);
        for (const auto& [handle, listener] : subscribers_) {
            listeners.push_back(listener);
        }
    }
    for (const auto& listener : listeners) {
        listener(block.height());
    }
}

bool LedgerServiceImpl::on_diverged(const Error& error, const ExecutedBlock& parent) {
    // The header that does not fit certifies the parent's result; any other fault is the block's own.
    const bool is_result = error.code == Code::kDiverged;
    const Height height = is_result ? parent.height() : parent.height().next();
    const std::string why = is_result ? error.context : "certified and not valid: " + error.context;
    const bool is_first = divergence_.record(height, why, is_result ? &parent.writes : nullptr);
    if (is_first) {
        log(LogLevel::kError, "diverged",
            {{"height", height},
             {"why", why},
             {"node", parts_.name},
             {"action",
              is_result
                  ? "compare this node's build and disk with the others'; it does not go on"
                  : "a quorum signed what the rules refuse, or this node's build is another one; "
                    "tell the leading group"}});
    }
    return is_first && is_result;
}

void LedgerServiceImpl::on_breach(const Error& error, Height height) {
    if (divergence_.record(height, to_string(error), nullptr)) {
        log(LogLevel::kError, "whole_state_breach",
            {{"height", height},
             {"why", to_string(error)},
             {"node", parts_.name},
             {"action",
              "the nodes agree on a state that no rule may lead to: keep the data, report "
              "it, and tell the leading group"}});
    }
}

void LedgerServiceImpl::on_writes(const std::string& peer, const WritesMessage& writes) {
    if (divergence_.compare(writes, peer)) {
        log(LogLevel::kError, "diverged_key", {{"what", divergence_.text()}});
    }
}

}  // namespace sanquan::node
