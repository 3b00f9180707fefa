#include "node/catchup/catch_up.h"

#include <algorithm>
#include <set>
#include <string>

#include "ledger/base/limits.h"
#include "ledger/codec/block.pb.h"
#include "ledger/codec/canonical.h"
#include "ledger/proof/trust.h"
#include "node/base/log.h"

namespace sanquan::node {
namespace {

// Hints come with every message of a lying validator; each beginning may ask every peer once.
constexpr auto kBeginEvery = std::chrono::milliseconds(200);

}  // namespace

void CatchUp::hold(bool is_held) {
    is_held_ = is_held;
    if (!is_held) {
        begin();
    }
}

void CatchUp::begin() {
    if (is_held_) {
        return;
    }
    const auto now = Clock::now();
    active_ = true;
    again_ = now < begun_ + kBeginEvery;
    if (again_) {
        return;  // on_tick() does it
    }
    begun_ = now;
    plan_.begin(parts_.executor.head()->height());
    ask_more();
}

std::vector<RangePlan::Span> CatchUp::held() const {
    std::vector<RangePlan::Span> spans;
    if (appending_) {
        spans.push_back(*appending_);
    }
    for (const auto& [first, range] : ready_) {
        spans.push_back({first, range.last});
    }
    return spans;
}

std::vector<Height> CatchUp::claims() const {
    std::vector<Height> heights;
    std::set<std::string> names;  // a node may connect with two keys
    const bool may_lag = active_ || plan_.has_peer_out_of_reach(parts_.executor.head()->height());
    for (const PeerInfo& peer : may_lag ? parts_.network.connected() : std::vector<PeerInfo>()) {
        const auto claim = plan_.claim(peer.key);
        if (claim && peer.validator && names.insert(peer.name).second) {
            heights.push_back(*claim);
        }
    }
    return heights;
}

void CatchUp::ask_more() {
    if (is_held_) {
        active_ = false;
        return;
    }
    is_paced_ = false;
    const auto send = [this](const RangePlan::Request& request) {
        // Waiting a moment for the best peer costs less than asking one that may be silent.
        is_paced_ = is_paced_ || !pace_.allows(request.key, Clock::now());
        if (is_paced_ || !parts_.network.send(request.peer, Lane::kCatchUp,
                                              encode_peer_message(FetchRangeMessage{
                                                  request.first, request.count}))) {
            return false;
        }
        pace_.count(request.key, Clock::now());
        return true;
    };
    const bool is_sent = plan_.ask(parts_.executor.head()->height(), held(),
                                   parts_.network.connected(), send, Clock::now());
    // What could not be sent is tried again on a tick.
    active_ = !is_sent || plan_.waiting() || !ready_.empty() || appending_ || again_;
}

void CatchUp::on_range(PeerNumber from, RangeMessage message) {
    if (!plan_.awaits(from, message.first) || checking_.contains(from)) {
        return;
    }
    const auto shared = std::make_shared<RangeMessage>(std::move(message));
    const auto check = [this, from, shared] {
        // A refusal is judged again on the strand, because the range's validators may be known by then.
        std::optional<CheckedRange> proven;
        if (auto range = check_range(parts_.chain, parts_.verifier, *shared)) {
            proven = std::move(*range);
        }
        parts_.post([this, from, shared, proven = std::move(proven)]() mutable {
            checking_.erase(from);
            take_range(from, std::move(*shared), std::move(proven));
        });
    };
    if (!shared->blocks.empty() && parts_.post_to_worker(check)) {
        checking_.insert(from);
    } else {
        take_range(from, std::move(*shared), std::nullopt);
    }
}

void CatchUp::take_range(PeerNumber from, RangeMessage message,
                         std::optional<CheckedRange> proven) {
    const auto request = plan_.answered(from, message.first);
    if (!request) {
        return;
    }
    if (message.blocks.empty()) {
        plan_.not_delivered(*request, message.finalized);
        ask_more();
        return;
    }
    auto range = proven ? Result<CheckedRange>(std::move(*proven))
                        : check_range(parts_.chain, parts_.verifier, message);
    if (auto restart =
            range ? std::nullopt : check_lone_restart(parts_.chain, parts_.verifier, message)) {
        range = std::move(*restart);
    }
    // The next blocks after the head are certified by validators who are known here.
    const bool is_early = !range && range.error().code == Code::kUnknownKey &&
                          request->first > parts_.executor.head()->height().next();
    // A restart comes with all that it makes final.
    const bool is_long = message.blocks.size() > request->count && !(range && range->is_restart);
    if ((!range && !is_early) || is_long) {
        refused(request->key, range || is_early
                                  ? Error{Code::kTooLong, "more blocks than asked for"}
                                  : range.error());
        plan_.not_delivered(*request);
        ask_more();
        return;
    }
    RangePlan::Delivery delivery{message.blocks.size(), 0, message.finalized,
                                 range && !range->is_restart};
    for (const Bytes& block : message.blocks) {
        delivery.bytes += block.size();
    }
    plan_.delivered(*request, delivery, Clock::now());
    const Height head = parts_.executor.head()->height();
    // BOUND: what comes late may lie beside what somebody else sent meanwhile.
    if (!request->is_overdue || request->first <= head.next() ||
        ready_.size() < RangePlan::kHeldMax) {
        Waiting& slot = ready_[request->first];
        slot = {Height{request->first.value + message.blocks.size() - 1}, request->key, {}, {}};
        if (range) {
            slot.last = range->blocks.back()->header.height;
            slot.checked = std::move(*range);
        } else {
            slot.unproven = std::move(message);
        }
    }
    append_next();
    ask_more();
}

std::shared_ptr<CheckedRange> CatchUp::take_next() {
    const Height head = parts_.executor.head()->height();
    std::erase_if(ready_, [&](const auto& item) { return item.second.last <= head; });
    while (!ready_.empty() && ready_.begin()->first <= head.next()) {
        Waiting next = std::move(ready_.begin()->second);
        ready_.erase(ready_.begin());
        // All below it is executed, so that its epoch's validators are known by now.
        auto range = next.checked ? Result<CheckedRange>(std::move(*next.checked))
                                  : check_range(parts_.chain, parts_.verifier, *next.unproven);
        if (range) {
            appending_from_ = next.from;
            return std::make_shared<CheckedRange>(std::move(*range));
        }
        refused(next.from, range.error());
    }
    return nullptr;  // the range between is still on its way
}

void CatchUp::refused(const SpkiHash& from, const Error& error) {
    log(LogLevel::kWarn, "range_refused", {{"why", to_string(error)}});
    plan_.blame(from);
}

void CatchUp::append_next() {
    const auto range = appending_ ? nullptr : take_next();
    if (range == nullptr) {
        return;
    }
    if (range->blocks.front()->header.height > parts_.executor.head()->height().next()) {
        begin_gathering(range);
    } else {
        append(range);
    }
}

void CatchUp::append(const std::shared_ptr<CheckedRange>& range) {
    appending_ = {range->blocks.front()->header.height, range->blocks.back()->header.height};
    const auto done = [this, range](const Status& status) {
        parts_.post([this, range, status] { on_appended(*range, status); });
    };
    if (range->is_restart) {
        parts_.executor.append_restart(
            {range->blocks.begin(), range->blocks.end() - 1},
            range->blocks.back()->transactions.front(),
            [this, range](const ExecutedBlock& restart) { return accept_restart(*range, restart); },
            done);
    } else {
        parts_.executor.append_certified(range->blocks, encode_certificate(range->certificate),
                                         done);
    }
}

// SECURITY: an order that the leading group signed and nobody followed stays a good signature for ever; a node that is behind
// would be led astray by it (decision 0014).
Status CatchUp::accept_restart(const CheckedRange& range, const ExecutedBlock& restart) const {
    const Block& last = *range.blocks.back();
    if (restart.digest != last.digest) {
        return fail(Code::kBlockInvalid, "the restart's block is not what its order makes");
    }
    if (parts_.restart_order == last.transactions.front()) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const auto certificate,
                       decode<wire::Certificate>(encode_certificate(range.certificate),
                                                 limits::kCertificateBytesMax));
    return check_finalization(parts_.chain, restart.epochs->latest().validators, certificate,
                              range.certificate.subject.digest);
}

void CatchUp::on_appended(const CheckedRange& range, const Status& status) {
    appending_.reset();
    if (!status && range.is_restart && status.error().code != Code::kStopping) {
        refused(appending_from_, status.error());  // nobody had to sign what came
        ask_more();
        return;
    }
    if (!status) {
        // The certificate held, so the fault is ours (divergence, a full disk) or the range was another fork's.
        log(LogLevel::kError, "catch_up_stopped", {{"why", to_string(status.error())}});
        ready_.clear();
        plan_.drop_requests();
        active_ = false;
        return;
    }
    blocks_appended_ += range.blocks.size();
    parts_.on_new_head();
    if (range.blocks.back()->digest == range.certificate.subject.digest) {
        parts_.on_caught_up(range.certificate, range.last);
    }
    append_next();
    ask_more();
}

CatchUp::Clock::time_point CatchUp::on_tick(Clock::time_point now) {
    if (!active_) {
        return Clock::time_point::max();
    }
    plan_.late(now, parts_.network.connected());
    if (gathering_.range != nullptr && now > gathering_.asked + RangePlan::kAnswerLimit) {
        gather(now);
    }
    append_next();  // consensus may have finalized what stood below
    if (again_ && now >= begun_ + kBeginEvery) {
        begin();
    } else {
        ask_more();
    }
    const auto next = is_paced_ ? now + QuestionPace::kEvery : now + RangePlan::kAnswerLimit / 2;
    return again_ ? std::min(next, begun_ + kBeginEvery) : next;
}

}  // namespace sanquan::node
