#include "node/prune/pruner.h"

#include <algorithm>
#include <utility>

#include "contracts/governance/lost_history.h"
#include "ledger/base/limits.h"
#include "ledger/store/check_report.h"
#include "node/base/log.h"
#include "node/base/wall_clock.h"
#include "node/prune/last_backup.h"
#include "node/prune/old_blocks.h"

namespace sanquan::node {
namespace {

constexpr RulesVersion kArchivesSinceRules = 3;
constexpr auto kPruneRound = std::chrono::seconds(1);
// Peers need a moment to connect and to answer.
constexpr auto kArchivePatience = std::chrono::seconds(4);
constexpr int kPruneRestPerWork = 4;
constexpr std::uint64_t kMsPerKeptHour = 3'600'000;
// BOUND: a stop waits for a compaction.
constexpr std::uint64_t kLooseRecordsMax = 200'000;

bool has_damage(const BlockStore& blocks) {
    return blocks.is_damaged() || !check_report().damaged.empty();
}

contracts::RecordedLoss loss_after(const SharedExecution& head) {
    return contracts::recorded_loss(*head->state, head->height());
}

}  // namespace

void Pruner::start() {
    if (parts_.config.keep_hours > 0) {
        strand_.start([this] { return take_turn(); });
        strand_.post([] {});
    }
}

HistoryStatus Pruner::status() const {
    std::unique_lock lock(mutex_);
    HistoryStatus status = reported_;
    lock.unlock();
    status.is_pruned = parts_.blocks.pruned_to().value > 0;
    status.first = parts_.blocks.first_height().value_or(Height{});
    status.keep_hours = parts_.config.keep_hours;
    status.confirmations = parts_.config.confirmations;
    status.whole_from = whole_from();
    status.lost_before = loss_after(parts_.executor.head()).first_block;
    if (parts_.config.archive) {
        status.problem =
            archive_fault(status.whole_from, status.lost_before, has_damage(parts_.blocks));
        status.is_archive = status.problem.empty();
        status.last_backup = last_backup(parts_.data_dir, wall_clock());
    }
    return status;
}

Height Pruner::whole_from() const {
    return std::max(parts_.blocks.first_height().value_or(Height{}), parts_.state.history_from());
}

ArchivedMessage Pruner::answer(const FetchArchivedMessage& question) const {
    const SharedExecution head = parts_.executor.head();
    if (!parts_.config.archive ||
        !archive_fault(whole_from(), loss_after(head).first_block, has_damage(parts_.blocks))
             .empty()) {
        return {};
    }
    const Height height =
        std::min({question.height, head->height(), parts_.blocks.height().value_or(Height{})});
    const auto digest = parts_.blocks.digest(height);
    return digest ? ArchivedMessage{height, *digest} : ArchivedMessage{};
}

std::vector<Confirmations::Entry> Pruner::confirming(Clock::time_point now) const {
    // An archive that has not reached the latest record of a loss may not know where its blocks must begin.
    return confirmations_.reaching(loss_after(parts_.executor.head()).since, now);
}

bool Pruner::may_confirm(const PeerInfo& peer) const {
    const std::string& wanted = parts_.config.confirmed_by;
    return peer.pinned && peer.rules >= kArchivesSinceRules &&
           (wanted.empty() || wanted == peer.name);
}

void Pruner::on_answer(const PeerInfo& peer, const ArchivedMessage& answer) {
    if (may_confirm(peer)) {
        const std::lock_guard lock(mutex_);
        answers_[peer.name] = answer;
    }
}

void Pruner::begin_round() {
    std::unique_lock lock(mutex_);
    const auto answers = std::exchange(answers_, {});
    lock.unlock();
    // They answer the last round's question, however long ago a compaction has made that.
    for (const auto& [name, answer] : answers) {
        const bool is_ours = parts_.blocks.digest(answer.height) == answer.digest;
        confirmations_.note(name, is_ours ? answer.height : Height{}, next_round_ - kPruneRound);
    }
    next_round_ = Clock::now() + kPruneRound;
    const SharedFrame question =
        encode_peer_message(FetchArchivedMessage{parts_.blocks.height().value_or(Height{})});
    for (const PeerInfo& peer : parts_.network.connected()) {
        if (may_confirm(peer)) {
            parts_.network.send(peer.number, Lane::kCatchUp, question);
        }
    }
}

Status Pruner::find_due() {
    const SharedExecution head = parts_.executor.head();
    // SECURITY: transactions expire by the ledger's time, so this machine's clock may only make it keep more.
    const std::uint64_t now = std::min(head->time(), wall_clock()).value;
    const TimeMs oldest{now - std::min(now, parts_.config.keep_hours * kMsPerKeptHour)};
    const std::uint64_t height = head->height().value;
    const Height last{height - std::min<std::uint64_t>(height, limits::kUnfinalizedDepthMax)};
    const Height from = std::max(due_, parts_.blocks.first_height().value_or(Height{}));
    SANQUAN_TRY_ASSIGN(due_,
                       find_block_before(parts_.genesis.chain, parts_.blocks, from, last, oldest));
    return {};
}

Result<bool> Pruner::drop_some(Height confirmed) {
    // A compaction that met the damage would stop all writes.
    if (has_damage(parts_.blocks)) {
        return fail(Code::kCorrupt, "this node's data must be repaired first");
    }
    SANQUAN_TRY_ASSIGN(const auto drop,
                       plan_drop(parts_.genesis, parts_.blocks, *parts_.executor.head()->state,
                                 std::min(due_, confirmed)));
    if (!drop) {
        return false;
    }
    loose_blocks_ += drop->first.value - parts_.blocks.first_height().value_or(Height{}).value;
    loose_transactions_ += drop->transactions.size();
    if (const Status pruned = parts_.blocks.prune(*drop); !pruned) {
        parts_.on_failure(pruned.error());
        return tl::unexpected(pruned.error());
    }
    const std::uint64_t kept = parts_.blocks.height().value_or(Height{}).value - drop->first.value;
    if (loose_blocks_ + loose_transactions_ >= kLooseRecordsMax || loose_blocks_ >= kept / 4) {
        parts_.blocks.compact();
        loose_blocks_ = 0;
        loose_transactions_ = 0;
    }
    return true;
}

Pruner::Clock::time_point Pruner::take_turn() {
    const auto began = Clock::now();
    if (began < next_turn_) {
        return next_turn_;
    }
    Status outcome;
    if (began >= next_round_) {
        begin_round();
        // ORDER: the state follows the blocks, because the next start learns from them how far it reaches back.
        outcome = parts_.state.forget_before(parts_.blocks.pruned_to());
        outcome = outcome ? find_due() : outcome;
    }
    const auto archives = confirming(began);
    const std::size_t needed = parts_.config.confirmations;
    const Result<bool> has_dropped = outcome && archives.size() >= needed
                                         ? drop_some(archives[needed - 1].height)
                                         : Result<bool>(false);
    report(archives, has_dropped ? outcome : tl::unexpected(has_dropped.error()));
    const auto now = Clock::now();
    next_turn_ = has_dropped.value_or(false)
                     ? std::min(now + (now - began) * kPruneRestPerWork, now + kPruneRound)
                     : next_round_;
    return next_turn_;
}

void Pruner::report(const std::vector<Confirmations::Entry>& archives, const Status& outcome) {
    HistoryStatus status;
    Height safe = parts_.blocks.first_height().value_or(Height{});
    for (const Confirmations::Entry& entry : archives) {
        if (entry.height.next() >= safe) {
            status.confirming.push_back(entry.archive);
        }
    }
    std::ranges::sort(status.confirming);
    const std::size_t needed = parts_.config.confirmations;
    if (archives.size() >= needed) {
        status.archive = archives.front().archive;
        safe = std::max(safe, archives[needed - 1].height);
    }
    if (due_ <= safe) {
        last_confirmed_ = Clock::now();
    } else if (Clock::now() - last_confirmed_ > kArchivePatience) {
        status.unconfirmed = due_.value - safe.value;
        status.problem =
            needed == 1
                ? "old blocks stay, because no archive node has confirmed that it stores them"
                : "old blocks stay, because fewer than " + std::to_string(needed) +
                      " archive nodes (history.confirmations) have confirmed them";
    }
    if (!outcome) {
        status.problem = "pruning has stopped: " + to_string(outcome.error());
    }
    const std::lock_guard lock(mutex_);
    if (!status.problem.empty() && status.problem != reported_.problem) {
        log(LogLevel::kWarn, "pruning_held",
            {{"why", status.problem}, {"action", "run `sanquan doctor`"}});
    }
    reported_ = std::move(status);
}

}  // namespace sanquan::node
