// Repeats a request while the node is busy or catching up. It sleeps in the caller's thread.
#pragma once

#include <chrono>
#include <set>
#include <string>
#include <thread>

#include "client/support/progress.h"

namespace sanquan::inline support {

constexpr auto kRetryPause = std::chrono::milliseconds(100);
// The pauses add up to a minute, however long each request takes.
constexpr int kBusyRetriesMax = 600;

// Decides whether one failed request is worth repeating.
class Patience {
  public:
    using Clock = std::chrono::steady_clock;

    // Waits only while the node turns the request away as busy, so it is safe for transactions too.
    Patience() = default;

    // Also waits after a timeout, until the node has made no progress for `stalled_max`.
    // This is only for reading: a transaction that timed out may be on the ledger.
    Patience(Progress& progress, Clock::duration stalled_max)
        : progress_(&progress), stalled_max_(stalled_max) {}

    bool allows_retry(const Error& error, Clock::time_point now);

  private:
    Progress* progress_ = nullptr;
    Clock::duration stalled_max_{};
    Clock::time_point advanced_;
    std::set<std::string> heard_;
    int busy_answers_ = 0;  // in a row
};

// The first answer of `ask` that succeeds, or the failure at which `patience` ends.
template <typename Ask>
auto ask_patiently(const Ask& ask, Patience patience = {}) {
    while (true) {
        auto answer = ask();
        if (answer || !patience.allows_retry(answer.error(), Patience::Clock::now())) {
            return answer;
        }
        std::this_thread::sleep_for(kRetryPause);
    }
}

}  // namespace sanquan::inline support
