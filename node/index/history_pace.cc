#include "node/index/history_pace.h"

#include <chrono>

#include "node/base/log.h"

namespace sanquan::node {

Follower::Clock::duration HistoryPace::take_turn() {
    using namespace std::chrono_literals;
    using Clock = Follower::Clock;
    constexpr int kRestPerWork = 100;
    constexpr std::uint64_t kBlocksToTrace = 256;
    const Height head = ledger_.state().height;
    const auto start = Clock::now();
    // After a whole second, one new block may be a mere heartbeat.
    const bool is_busy = head > (pause_ < kQuietPause ? seen_ : seen_.next());
    // A block that waits loses its trace, and then costs five times as much. An index far behind could not save any.
    const auto traced = ledger_.oldest_trace();
    const bool can_use_traces = traced && traced->value <= index_.indexed().value + kBlocksToTrace;
    const bool yields = is_busy && !can_use_traces && start > index_.last_awaited() + 1min;
    seen_ = head;
    pause_ = kQuietPause;
    if (yields && start < next_work_) {
        return pause_;
    }
    if (const Status status = index_.follow(yields ? 10ms : 100ms); !status) {
        log(LogLevel::kWarn, "journal_behind", {{"why", to_string(status.error())}});
        pause_ = 1min;
    } else if (yields) {
        next_work_ = start + (Clock::now() - start) * kRestPerWork;
    } else if (index_.indexed() < head) {
        pause_ = 5ms;
    }
    return pause_;
}

}  // namespace sanquan::node
