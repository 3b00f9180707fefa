#include "node/service/intake.h"

#include <algorithm>
#include <utility>

#include "contracts/admission.h"
#include "node/base/log.h"
#include "node/executor/admission_view.h"
#include "node/executor/read_ahead.h"

namespace sanquan::node {
namespace {

// Of clients' transactions that are remembered to be gossiped again.
constexpr std::size_t kRepeatedMax = 100'000;
// Of what is gossiped at once; some more may be in one frame.
constexpr std::size_t kBatchBytes = 256U << 10U;
constexpr auto kBatchPause = std::chrono::milliseconds(100);
// Of a client's transaction, at least: more than clocks may differ and gossip takes. What ends before the others look
// at it would wait here alone, and this node would give up leaders who know of no work (SPEC 7).
constexpr std::uint64_t kLeastValidityMs = 1'000;
// Between two frames of new transactions. A frame costs each node two wake-ups and its TLS record, whatever is in it; a
// transaction that comes alone does not wait.
constexpr auto kGossipPause = std::chrono::milliseconds(10);
// New transactions that fill a TLS record gain little by waiting for more.
constexpr std::size_t kFreshBytesMax = 16U << 10U;
// Of a frame's transactions that one worker takes.
constexpr std::size_t kPerWorkerMax = 16;
constexpr std::size_t kBytesPerWorkerMax = 64U << 10U;
constexpr int kSlowdownMax = 16;
// Between two looks at what may only have come too early: longer than one node is final after another, and shorter than
// a leader's time, who would be given up for want of it.
constexpr auto kEarlyPause = std::chrono::milliseconds(100);

// Whether blocks that are final elsewhere may decide otherwise.
bool may_be_early(Code refusal) {
    return refusal == Code::kUnknownOrganisation || refusal == Code::kUnknownKey ||
           refusal == Code::kThresholdNotMet || refusal == Code::kUnknownField;
}

}  // namespace

Result<Admission> Intake::check(const Transaction& transaction) const {
    const SharedExecution head = parts_.head();
    // An idle chain's last block is old: the next one will carry the present time.
    const TimeMs time{std::max(head->time().value + 1, parts_.wall_clock().value)};
    const AdmissionView state(*head);
    const auto context = contracts::block_on(state, parts_.chain, head->height().next(), time);
    const auto verify = [this](const PublicKey& key, ByteView message, ByteView signature) {
        return parts_.verifier.check(key, message, signature);
    };
    SANQUAN_TRY_ASSIGN(auto admission, state.admit(transaction, context, verify));
    SANQUAN_TRY(parts_.upgrade_barrier.check(transaction, *head));
    return admission;
}

Result<IntakeAnswer> Intake::admit(const SharedTransaction& transaction, bool from_client,
                                   const std::function<void(const TransactionId&)>& before_pool) {
    const TransactionId id = transaction->id;
    if (before_pool) {
        before_pool(id);
    }
    const SharedExecution head = parts_.head();
    if (parts_.pool.find(id).transaction != nullptr) {
        return IntakeAnswer{id, true};
    }
    const auto place = parts_.blocks.find_transaction(id);
    if (place) {
        return IntakeAnswer{id, true};
    }
    if (place.error().code != Code::kNotFound) {
        return tl::unexpected(place.error());  // it may be final; another node can tell
    }
    const std::uint64_t now = parts_.wall_clock().value;
    const std::uint64_t until = transaction->body.valid_until_ms();
    // What has ended is refused below, with both times: they show whose clock is wrong.
    if (from_client && until >= now && until < now + kLeastValidityMs) {
        return fail(Code::kExpired, "less than a second of its time is left");
    }
    // SECURITY: told EXPIRED, a client that resumes after months would pay again. What is younger is in the kept blocks.
    if (from_client && until < head->time().value &&
        head->time().value - until > limits::kValidityWindowMsMax &&
        parts_.blocks.first_height() > Height{}) {
        return fail(Code::kHistoryPruned,
                    "it has expired, and may be in a block that this node has pruned or lost");
    }
    // A flood beyond its sender's share must not buy signature checks.
    SANQUAN_TRY(parts_.pool.check_room(*transaction));
    SANQUAN_TRY_ASSIGN(auto admission, check(*transaction));
    log_step(3, id, Height{}, View{});
    ask_disk_ahead(*transaction, *head->state);
    if (const Status added = parts_.pool.add(transaction, std::move(admission)); !added) {
        if (added.error().code == Code::kDuplicate) {
            return IntakeAnswer{id, true};
        }
        return tl::unexpected(added.error());
    }
    // ORDER: what became final since the look above has left the pool before it came: nobody else takes it out.
    if (parts_.head() != head && parts_.blocks.find_transaction(id)) {
        parts_.pool.remove({id});
        return IntakeAnswer{id, true};
    }
    log_step(4, id, Height{}, View{});
    if (from_client) {
        // ORDER: forwarded before our own timer has run out, so that every leader can propose it (SPEC 7).
        gossip_first(transaction);
    }
    parts_.on_admitted(transaction);
    return IntakeAnswer{id, false};
}

void Intake::gossip_first(const SharedTransaction& transaction) {
    const auto now = Clock::now();
    std::vector<Bytes> frame;
    bool must_wait = false;
    {
        const std::lock_guard lock(mutex_);
        if (own_.size() < kRepeatedMax) {
            own_.emplace(now + parts_.again_after, Sent{transaction->id, parts_.again_after});
        }
        fresh_.push_back(transaction->raw);
        fresh_bytes_ += transaction->raw.size();
        frame = take_fresh(now);
        must_wait = fresh_.size() == 1;
    }
    if (!frame.empty()) {
        parts_.gossip(std::move(frame));
    } else if (must_wait) {
        parts_.gossip_soon();
    }
}

std::vector<Bytes> Intake::take_fresh(Clock::time_point now) {
    if (fresh_.empty() || (now < gossiped_at_ + kGossipPause && fresh_bytes_ < kFreshBytesMax)) {
        return {};
    }
    gossiped_at_ = now;
    fresh_bytes_ = 0;
    return std::exchange(fresh_, {});
}

void Intake::submit(Bytes raw, const std::function<void(const TransactionId&)>& before_pool,
                    const std::function<void(Result<IntakeAnswer>)>& done) {
    const std::size_t bytes = raw.size();
    const bool queued = parts_.workers.post(
        WorkClass::kClient, bytes, [this, raw = std::move(raw), before_pool, done] {
            auto decoded = decode_transaction(raw, parts_.chain);
            done(decoded ? admit(std::make_shared<const Transaction>(std::move(*decoded)),
                                 /*from_client=*/true, before_pool)
                         : tl::unexpected(decoded.error()));
        });
    if (!queued) {
        done(fail(Code::kPoolFull, "this node's signature checks are behind"));
    }
}

void Intake::receive(const PeerInfo& peer, std::vector<Bytes> transactions) {
    for (auto next = transactions.begin(); next != transactions.end();) {
        std::vector<Bytes> together;
        std::size_t bytes = 0;
        do {
            bytes += next->size();
            together.push_back(std::move(*next));
            ++next;
        } while (next != transactions.end() && together.size() < kPerWorkerMax &&
                 bytes + next->size() <= kBytesPerWorkerMax);
        Gossip part{peer, shares_.take(peer.key, bytes), std::move(together)};
        const bool queued =
            part.room != nullptr &&
            parts_.workers.post(WorkClass::kGossip, bytes, [this, part = std::move(part)] {
                receive_some(part, /*is_first=*/true);
            });
        if (!queued) {
            return;  // they stay in their sender's pool, which sends them again
        }
    }
}

void Intake::receive_some(const Gossip& gossip, bool is_first) {
    Gossip early{gossip.peer, gossip.room, {}};
    for (const Bytes& raw : gossip.transactions) {
        if (receive_one(gossip.peer, raw) && is_first) {
            early.transactions.push_back(raw);
        }
    }
    if (early.transactions.empty()) {
        return;
    }
    {
        const std::lock_guard lock(mutex_);
        early_.emplace(Clock::now() + kEarlyPause, std::move(early));
    }
    parts_.gossip_soon();
}

bool Intake::receive_one(const PeerInfo& peer, ByteView raw) {
    {
        // BOUND: of what a connection left waiting when it was cut, nothing is checked.
        const std::lock_guard lock(mutex_);
        const auto known = conduct_.find(peer.key);
        if (known != conduct_.end() && peer.number <= known->second.cut) {
            return false;
        }
    }
    auto decoded = decode_transaction(raw, parts_.chain);
    if (!decoded) {
        note_bad(peer, decoded.error());
        return false;
    }
    const auto answer = admit(std::make_shared<const Transaction>(std::move(*decoded)),
                              /*from_client=*/false, {});
    if (!answer && answer.error().code == Code::kSigInvalid) {
        note_bad(peer, answer.error());
    } else if (!answer && log_enabled(LogLevel::kDebug)) {
        log(LogLevel::kDebug, "gossip_refused", {{"why", to_string(answer.error())}});
    }
    return !answer && may_be_early(answer.error().code);
}

// Other refusals depend on the state, in which sender and receiver may differ for a moment.
void Intake::note_bad(const PeerInfo& peer, const Error& error) {
    {
        const std::lock_guard lock(mutex_);
        Conduct& conduct = conduct_[peer.key];
        if (peer.number <= conduct.cut || ++conduct.bad < kBadTransactionsMax) {
            return;
        }
        conduct = {0, peer.number};
    }
    log(LogLevel::kWarn, "gossip_misused", {{"peer", peer.name}, {"why", to_string(error)}});
    parts_.cut(peer);
}

Intake::Clock::time_point Intake::gossip_due(Clock::time_point now) {
    std::vector<Gossip> early;
    std::vector<Bytes> fresh;
    std::vector<Bytes> waiting;
    Clock::time_point next;
    {
        const std::lock_guard lock(mutex_);
        early = take_early(now);
        fresh = take_fresh(now);
        waiting = take_waiting(now);
        next = next_gossip(now);
    }
    for (std::vector<Bytes>* frame : {&fresh, &waiting}) {
        if (!frame->empty()) {
            parts_.gossip(std::move(*frame));
        }
    }
    for (const Gossip& part : early) {
        // BOUND: it still has its room in its sender's share.
        parts_.workers.post(WorkClass::kGossip, 0,
                            [this, part] { receive_some(part, /*is_first=*/false); });
    }
    return next;
}

std::vector<std::vector<Bytes>> Intake::backlog() {
    std::vector<std::vector<Bytes>> frames;
    std::size_t bytes = 0;
    std::size_t frame_end = 0;
    const std::lock_guard lock(mutex_);
    for (auto sent = own_.begin(); sent != own_.end() && bytes < parts_.share.bytes;) {
        const auto transaction = parts_.pool.find(sent->second.id).transaction;
        if (!transaction) {
            sent = own_.erase(sent);  // so that the next connection does not pay for it again
            continue;
        }
        if (bytes >= frame_end) {
            frames.emplace_back();
            frame_end = bytes + kBatchBytes;
        }
        bytes += transaction->raw.size();
        frames.back().push_back(transaction->raw);
        ++sent;
    }
    return frames;
}

std::vector<Intake::Gossip> Intake::take_early(Clock::time_point now) {
    std::vector<Gossip> due;
    while (!early_.empty() && early_.begin()->first <= now) {
        due.push_back(std::move(early_.begin()->second));
        early_.erase(early_.begin());
    }
    return due;
}

std::vector<Bytes> Intake::take_waiting(Clock::time_point now) {
    std::vector<Bytes> frame;
    std::size_t bytes = 0;
    while (!own_.empty() && own_.begin()->first <= now && bytes <= kBatchBytes) {
        Sent sent = own_.extract(own_.begin()).mapped();
        if (const auto transaction = parts_.pool.find(sent.id).transaction) {
            bytes += transaction->raw.size();
            frame.push_back(transaction->raw);
            sent.interval = std::min(2 * sent.interval, kSlowdownMax * parts_.again_after);
            own_.emplace(now + sent.interval, sent);
        }
    }
    return frame;
}

Intake::Clock::time_point Intake::next_gossip(Clock::time_point now) const {
    // What comes meanwhile is not due to be repeated before this.
    Clock::time_point next = now + parts_.again_after;
    if (!own_.empty()) {
        next = std::min(next, std::max(own_.begin()->first, now + kBatchPause));
    }
    if (!fresh_.empty()) {
        next = std::min(next, gossiped_at_ + kGossipPause);
    }
    if (!early_.empty()) {
        next = std::min(next, early_.begin()->first);
    }
    return next;
}

}  // namespace sanquan::node
