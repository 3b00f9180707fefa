#include "node/repair/peer_line.h"

#include <algorithm>
#include <array>
#include <utility>

namespace sanquan::node {
namespace {

// A peer drops questions beyond fifty a second, after a first hundred.
constexpr std::chrono::milliseconds kLineQuestionGap{22};
constexpr int kLineBurst = 60;
constexpr std::array kLineAnswerTimes{std::chrono::seconds(1), std::chrono::seconds(4),
                                      std::chrono::seconds(15)};

// A late answer to an earlier question must not pass for "no such block".
RangeMessage* answer_to(const PeerMessage& question, PeerMessage& message) {
    if (const auto* asked = std::get_if<FetchRangeMessage>(&question)) {
        auto* range = std::get_if<RangeMessage>(&message);
        return range != nullptr && range->first == asked->first ? range : nullptr;
    }
    auto* past = std::get_if<PastMessage>(&message);
    return past != nullptr && past->range.first.value + past->range.blocks.size() ==
                                  std::get<FetchPastMessage>(question).last.value + 1
               ? &past->range
               : nullptr;
}

}  // namespace

PeerLine::~PeerLine() {
    if (network_ != nullptr) {
        network_->stop();
    }
}

Status PeerLine::connect(PeerNetworkOptions options, const std::set<std::string>& awaited,
                         std::chrono::seconds wait) {
    SANQUAN_TRY_ASSIGN(network_, PeerNetwork::make(std::move(options), *this));
    network_->start();
    std::unique_lock lock(mutex_);
    changed_.wait_for(lock, wait, [&] {
        return std::ranges::all_of(awaited,
                                   [&](const auto& name) { return links_.contains(name); });
    });
    return {};
}

std::optional<RangeMessage> PeerLine::ask(const std::string& peer, const PeerMessage& question) {
    std::unique_lock lock(mutex_);
    if (!links_.contains(peer)) {
        return std::nullopt;
    }
    Link& link = links_[peer];
    link.next_question =
        std::max(link.next_question, Clock::now() - kLineBurst * kLineQuestionGap) +
        kLineQuestionGap;
    changed_.wait_until(lock, link.next_question, [] { return false; });
    asked_ = peer;
    question_ = &question;
    for (const std::chrono::seconds time : kLineAnswerTimes) {
        const PeerNumber number = link.number;
        lock.unlock();
        network_->send(number, Lane::kCatchUp, encode_peer_message(question));
        lock.lock();
        if (changed_.wait_for(lock, time, [this] { return answer_.has_value(); })) {
            break;
        }
    }
    question_ = nullptr;
    return std::exchange(answer_, std::nullopt);
}

void PeerLine::on_connected(const PeerInfo& peer) {
    const std::lock_guard lock(mutex_);
    links_[peer.name].number = peer.number;
    changed_.notify_all();
}

bool PeerLine::on_frame(const PeerInfo& peer, Bytes body) {
    auto message = decode_peer_message(body);
    const std::lock_guard lock(mutex_);
    if (message && question_ != nullptr && peer.name == asked_) {
        if (RangeMessage* range = answer_to(*question_, *message)) {
            answer_ = std::move(*range);
            changed_.notify_all();
        }
    }
    return message.has_value();
}

}  // namespace sanquan::node
