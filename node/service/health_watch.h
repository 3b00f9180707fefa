// Judges whether the ledger can go on, as far as this node can see, and logs each change.
//
// Only operators and load balancers act on the verdict; consensus never does. Thread-safe.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "node/ledger_service.h"
#include "node/service/catch_up_forecast.h"

namespace sanquan::node {

// What the node's parts say at one moment.
struct HealthReadings {
    NodeStatus status;
    std::set<std::string> listed;      // the ledger's register of nodes
    std::set<std::string> validators;  // of the next block
    std::set<std::string> connected;
    std::set<std::string> rekeyed;  // validators that have registered the next epoch's vote key
    std::map<std::string, std::uint64_t> votes_heard;  // from each validator itself
    std::vector<Height> claims;                        // peers' heights, while catching up
    bool has_listed_key = false;
    bool awaits_snapshot = false;
};

class HealthWatch {
  public:
    using Clock = std::chrono::steady_clock;
    static constexpr auto kLookEvery = std::chrono::seconds(1);

    HealthWatch(std::chrono::milliseconds stall_after, Clock::time_point now)
        : stall_after_(stall_after), started_(now), progressed_(now) {}

    // Notes progress and votes since the last look, and logs what has changed.
    void look(const HealthReadings& vitals, Clock::time_point now);
    // `displaces`: a connection with the same key was still open.
    // `earlier_votes`: its entry in HealthReadings::votes_heard at this moment.
    void on_connected(const std::string& node, bool displaces, Clock::time_point now,
                      std::uint64_t earlier_votes = 0);
    [[nodiscard]] NodeHealth judge(const HealthReadings& vitals, Clock::time_point now) const;

  private:
    struct Peer {
        std::uint64_t votes_heard = 0;
        std::uint64_t looks_missed = 0;   // in a row, although the others voted
        std::uint64_t displacements = 0;  // in a row
        Clock::time_point displaced;
        std::uint64_t earlier_votes = 0;  // heard before it last connected
    };

    void count_votes(const HealthReadings& vitals, Clock::time_point now);
    void follow_catch_up(const HealthReadings& vitals, Clock::time_point now);
    void log_changes(const std::string& name, const NodeHealth& health);

    const std::chrono::milliseconds stall_after_;
    const Clock::time_point started_;
    mutable std::mutex mutex_;  // guards what follows
    Clock::time_point progressed_;
    std::optional<Height> height_;
    CatchUpForecast forecast_;
    Clock::time_point next_forecast_line_;
    std::map<std::string, Peer> peers_;          // BOUND: names that the ledger has listed
    std::map<std::string, std::string> logged_;  // the last state of each topic
};

}  // namespace sanquan::node
