// Connects to the peers in the name of a stopped node, and asks them for blocks. One thread asks, a question at a time.
#pragma once

#include <chrono>
#include <condition_variable>
#include <map>
#include <mutex>
#include <optional>
#include <set>

#include "node/net/peer_message.h"
#include "node/net/peer_network.h"

namespace sanquan::node {

class PeerLine final : private PeerEvents {
  public:
    ~PeerLine() override;

    // Returns once all of `awaited` are connected, or after `wait`. Errors as PeerNetwork::make().
    Status connect(PeerNetworkOptions options, const std::set<std::string>& awaited,
                   std::chrono::seconds wait);
    // Takes a FetchRangeMessage or a FetchPastMessage. Nothing means that the peer did not answer.
    std::optional<RangeMessage> ask(const std::string& peer, const PeerMessage& question);

  private:
    using Clock = std::chrono::steady_clock;
    struct Link {
        PeerNumber number;
        Clock::time_point next_question;
    };

    void on_connected(const PeerInfo& peer) override;
    void on_disconnected(const PeerInfo& /*peer*/) override {}
    bool on_frame(const PeerInfo& peer, Bytes body) override;

    std::unique_ptr<PeerNetwork> network_;
    std::mutex mutex_;  // guards what follows
    std::condition_variable changed_;
    std::map<std::string, Link> links_;
    std::string asked_;
    const PeerMessage* question_ = nullptr;
    std::optional<RangeMessage> answer_;
};

}  // namespace sanquan::node
