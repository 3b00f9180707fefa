#include "node/scrub/block_source.h"

#include <algorithm>
#include <utility>

#include "ledger/base/limits.h"

namespace sanquan::node {
namespace {

// A peer drops questions beyond fifty a second, and catching up needs some of them.
constexpr std::chrono::milliseconds kRepairQuestionGap{25};
constexpr std::chrono::seconds kRepairAnswerTime{5};
constexpr std::chrono::milliseconds kRepairPeerPoll{100};
constexpr int kRepairPeerPolls = 30;

}  // namespace

Result<CheckedRange> BlockSource::fetch(Height height, const ValidatorSet& validators,
                                        const Judge& judge) {
    Verifier verifier(chain_, limits::kValidatorsMax);
    verifier.set_validators(validators);
    for (const PeerInfo& peer : wait_for_peers()) {
        const auto answer = pause(kRepairQuestionGap) ? ask(peer.number, height) : std::nullopt;
        if (!answer || answer->blocks.empty() || !answer->certificate) {
            continue;
        }
        if (auto range = check_range(chain_, verifier, *answer); range && judge(*range)) {
            helpful_ = peer.number;
            return range;
        }
    }
    return pause({})
               ? fail(Code::kNotFound, "no peer has sent block " + std::to_string(height.value) +
                                           " with its certificate")
               : fail(Code::kStopping);
}

// Just after a start no peer is connected yet.
std::vector<PeerInfo> BlockSource::wait_for_peers() {
    std::vector<PeerInfo> peers;
    for (int poll = 0; poll < kRepairPeerPolls; ++poll) {
        peers = network_.connected();
        std::erase_if(
            peers, [](const PeerInfo& peer) { return !peer.pinned && !peer.is_unlisted_server; });
        if (!peers.empty() || !pause(kRepairPeerPoll)) {
            break;
        }
    }
    std::ranges::stable_partition(peers,
                                  [this](const PeerInfo& peer) { return peer.number == helpful_; });
    return peers;
}

std::optional<RangeMessage> BlockSource::ask(PeerNumber peer, Height height) {
    std::unique_lock lock(mutex_);
    awaited_ = {peer, height};
    lock.unlock();
    const bool is_sent =
        network_.send(peer, Lane::kCatchUp, encode_peer_message(FetchRangeMessage{height, 1}));
    lock.lock();
    changed_.wait_for(lock, kRepairAnswerTime, [&] { return !is_sent || is_stopped_ || answer_; });
    awaited_.reset();
    return std::exchange(answer_, std::nullopt);
}

bool BlockSource::take(const PeerInfo& peer, RangeMessage& message) {
    const std::lock_guard lock(mutex_);
    if (awaited_ != std::pair(peer.number, message.first)) {
        return false;
    }
    awaited_.reset();
    answer_ = std::move(message);
    changed_.notify_all();
    return true;
}

bool BlockSource::pause(std::chrono::milliseconds time) {
    std::unique_lock lock(mutex_);
    return !changed_.wait_for(lock, time, [this] { return is_stopped_; });
}

void BlockSource::stop() {
    const std::lock_guard lock(mutex_);
    is_stopped_ = true;
    changed_.notify_all();
}

}  // namespace sanquan::node
