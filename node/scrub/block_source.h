// Fetches single finalized blocks from the peers for a repair, with the question that every release answers.
//
// fetch() belongs to the scrubber's thread and waits for the answer; take() and stop() may come from any thread.
#pragma once

#include <condition_variable>
#include <functional>
#include <mutex>
#include <optional>

#include "node/catchup/checked_range.h"
#include "node/net/peer_network.h"

namespace sanquan::node {

class BlockSource {
  public:
    // Whether a range, which begins with the wanted block, is of this node's chain.
    using Judge = std::function<bool(const CheckedRange&)>;

    BlockSource(const Chain& chain, PeerNetwork& network) : chain_(chain), network_(network) {}

    // Asks one peer after another. `validators` must have certified the range, unless it ends with a restart.
    // kNotFound, kStopping.
    Result<CheckedRange> fetch(Height height, const ValidatorSet& validators, const Judge& judge);
    // Takes the message if it is the awaited answer.
    bool take(const PeerInfo& peer, RangeMessage& message);
    void stop();

  private:
    std::vector<PeerInfo> wait_for_peers();
    std::optional<RangeMessage> ask(PeerNumber peer, Height height);
    // False once stopped.
    bool pause(std::chrono::milliseconds time);

    const Chain chain_;
    PeerNetwork& network_;
    std::optional<PeerNumber> helpful_;  // the peer that answered last, and is asked first

    std::mutex mutex_;  // guards what follows
    std::condition_variable changed_;
    std::optional<std::pair<PeerNumber, Height>> awaited_;
    std::optional<RangeMessage> answer_;
    bool is_stopped_ = false;
};

}  // namespace sanquan::node
