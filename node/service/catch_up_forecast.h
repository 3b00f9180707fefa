// Estimates when a node will have caught up, from how fast its gap has closed in the last minute.
//
// It watches the gap and not the height, because the ledger grows meanwhile. HealthWatch uses it under its lock.
#pragma once

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstdint>
#include <deque>
#include <optional>

namespace sanquan::node {

class CatchUpForecast {
  public:
    using Clock = std::chrono::steady_clock;

    // Takes the present gap; 0 starts the estimate anew.
    void note(std::uint64_t blocks_behind, Clock::time_point now) {
        std::erase_if(
            gaps_, [&](const Gap& gap) { return blocks_behind == 0 || now - gap.seen > kMemory; });
        if (blocks_behind > 0) {
            gaps_.push_back({blocks_behind, now});
        }
    }

    // Rounded up; nothing in the first seconds, or while the gap does not shrink.
    [[nodiscard]] std::optional<std::uint64_t> minutes_left() const {
        if (gaps_.empty()) {
            return std::nullopt;
        }
        const Gap& first = gaps_.front();
        const Gap& last = gaps_.back();
        if (last.seen - first.seen < kWatchedMin || last.blocks >= first.blocks) {
            return std::nullopt;
        }
        const double seconds = std::chrono::duration<double>(last.seen - first.seen).count() *
                               static_cast<double>(last.blocks) /
                               static_cast<double>(first.blocks - last.blocks);
        return static_cast<std::uint64_t>(std::min(std::ceil(seconds / 60), kMinutesMax));
    }

  private:
    static constexpr auto kMemory = std::chrono::minutes(1);
    static constexpr auto kWatchedMin = std::chrono::seconds(5);
    static constexpr double kMinutesMax = 1e9;  // peers may claim any height

    struct Gap {
        std::uint64_t blocks = 0;
        Clock::time_point seen;
    };
    std::deque<Gap> gaps_;
};

}  // namespace sanquan::node
