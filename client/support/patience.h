// Waits for something by asking again, and repeats a request while the node is busy. It sleeps in the caller's thread.
#pragma once

#include <chrono>
#include <set>
#include <string>
#include <thread>

#include "client/support/progress.h"
#include "client/support/time_source.h"
#include "ledger/base/error.h"

namespace sanquan::inline support {

constexpr auto kRetryPause = std::chrono::milliseconds(100);
// The pauses add up to a minute, however long each request takes.
constexpr int kBusyRetriesMax = 600;

// Paces a loop that asks until it gets what it waits for:
//
//     for (const Poll poll(patience); !is_ready();) {
//         if (!poll.again()) { return fail(Code::kTimeout); }
//     }
class Poll {
  public:
    using Clock = std::chrono::steady_clock;
    static constexpr Clock::duration kForever = Clock::duration::max();

    // With `pause_max`, the pause grows to a tenth of the time already waited, so that a long wait costs the node little.
    explicit Poll(Clock::duration patience = kForever, Clock::duration pause = kRetryPause,
                  Clock::duration pause_max = {})
        : Poll(machine_time(), patience, pause, pause_max) {}
    explicit Poll(TimeSource& time, Clock::duration patience = kForever,
                  Clock::duration pause = kRetryPause, Clock::duration pause_max = {})
        : time_(&time), patience_(patience), pause_(pause), pause_max_(pause_max) {}

    // Sleeps until the next attempt. Returns false at once if the patience has run out.
    bool again() const;

    [[nodiscard]] Clock::duration waited() const { return time_->steady() - began_; }
    // It never reaches beyond the patience, so that the last attempt comes on time.
    [[nodiscard]] Clock::duration pause_after(Clock::duration elapsed) const;

  private:
    TimeSource* time_;
    Clock::time_point began_ = time_->steady();
    Clock::duration patience_;
    Clock::duration pause_;
    Clock::duration pause_max_;
};

// Whether the node turned a question away because it is building its index of tasks, as it does once after an upgrade.
bool awaits_task_index(const Error& error);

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
    for (const Poll poll;; poll.again()) {
        auto answer = ask();
        if (answer || !patience.allows_retry(answer.error(), Patience::Clock::now())) {
            return answer;
        }
    }
}

}  // namespace sanquan::inline support
