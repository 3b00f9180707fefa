// How often each client may ask, and how much it may hold at once. Any thread.
#pragma once

#include <chrono>
#include <cstddef>
#include <map>
#include <memory>
#include <mutex>
#include <string>

namespace sanquan::inline support {

class RateShares {
  public:
    using Clock = std::chrono::steady_clock;

    RateShares(double per_second, double burst);

    // Counts one request, unless the client has none left.
    bool take(const std::string& client, Clock::time_point now = Clock::now());
    // After this time, a client that was refused may ask again.
    [[nodiscard]] std::chrono::minutes pause() const {
        return std::chrono::ceil<std::chrono::minutes>(interval_);
    }

  private:
    Clock::duration interval_;
    Clock::duration credit_;
    std::mutex mutex_;
    std::map<std::string, Clock::time_point> refilled_at_;
};

class HeldShares {
  public:
    // Gives the amount back when it is destroyed, which must happen before its HeldShares is.
    using Share = std::shared_ptr<void>;

    HeldShares(std::size_t each_max, std::size_t total_max)
        : each_max_(each_max), total_max_(total_max) {}

    // Null if it would pass a limit. The last quarter of the total is kept for clients that hold nothing yet.
    Share take(const std::string& client, std::size_t amount = 1);
    [[nodiscard]] std::size_t total() const;

  private:
    std::size_t each_max_;
    std::size_t total_max_;
    mutable std::mutex mutex_;
    std::map<std::string, std::size_t> held_;
    std::size_t total_ = 0;
};

}  // namespace sanquan::inline support
