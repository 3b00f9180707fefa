// Keeps a node's questions for ranges below the rate at which each peer answers (range_server.cc).
//
// A peer drops further questions in silence, and each would hold up catching up for seconds. Pure; catch_up.h uses it.
#pragma once

#include <chrono>
#include <map>

#include "node/net/peer_network.h"

namespace sanquan::node {

class QuestionPace {
  public:
    using Clock = std::chrono::steady_clock;
    // Both leave room for the node's other questions.
    static constexpr auto kEvery = std::chrono::milliseconds(22);
    static constexpr int kBurst = 20;

    // Whether this peer may be asked now.
    [[nodiscard]] bool allows(const SpkiHash& peer, Clock::time_point now) const {
        const auto found = rested_at_.find(peer);
        return found == rested_at_.end() || found->second - now < kBurst * kEvery;
    }

    // Notes a question that was sent.
    void count(const SpkiHash& peer, Clock::time_point now) {
        // BOUND: only peers that were asked within the last second stay.
        std::erase_if(rested_at_, [&](const auto& one) { return one.second <= now; });
        rested_at_.try_emplace(peer, now).first->second += kEvery;
    }

  private:
    std::map<SpkiHash, Clock::time_point> rested_at_;
};

}  // namespace sanquan::node
