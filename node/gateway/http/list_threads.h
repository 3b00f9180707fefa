// The threads that answer requests for lists.
//
// A list passes over any number of records that its reader may not see, so it may take long. On a gateway thread it would
// hold up those who submit. SECURITY: every list comes here, short or long, and only its caller and its question decide its place.
// If long lists alone waited or were refused, a caller could count hidden records by choosing where a page starts. Thread-safe.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <deque>
#include <functional>
#include <mutex>
#include <stop_token>
#include <string>
#include <thread>
#include <vector>

namespace sanquan::node {

class ListThreads {
  public:
    using Clock = std::chrono::steady_clock;

    // BOUND: neither one organisation nor all strangers together can take every thread.
    struct Limits {
        std::size_t running;
        std::size_t running_per_member;
        std::size_t waiting;
        std::size_t waiting_per_caller;
        Clock::duration wait;
        int niceness;  // added to that of the node
    };
    static constexpr Limits kLists{4, 2, 1'024, 64, std::chrono::seconds(60), 0};
    // Many clients wait 30 seconds, and half of that is left for the report itself.
    // Reports yield the processor, but only in part, because they take short locks that blocks and inboxes need too.
    static constexpr Limits kReports{2, 1, 256, 32, std::chrono::seconds(15), 5};
    static constexpr std::size_t kRunningOfStrangersMax = 2;  // and one for each address

    struct Caller {
        std::string name;  // the organisation, or a stranger's address
        bool is_member = false;
        bool operator==(const Caller&) const = default;
    };
    // The token tells the work to give up, because the gateway ends.
    using Work = std::function<void(const std::stop_token&)>;

    explicit ListThreads(const Limits& limits) : limits_(limits) {}

    // Queues the work. Calls `refuse` instead when too much is waiting, or once the work has waited too long.
    // What still waits at the end is dropped.
    void post(Caller caller, Work work, std::function<void()> refuse);

  private:
    struct Job {
        Caller caller;
        Work work;
        std::function<void()> refuse;
        Clock::time_point deadline;
    };

    void refuse_overdue(const std::stop_token& stop);
    void run(const std::stop_token& stop);
    [[nodiscard]] bool may_start(const Caller& caller) const;  // needs the mutex

    const Limits limits_;
    std::mutex mutex_;  // guards what follows
    std::condition_variable_any changed_;
    std::deque<Job> waiting_;
    std::vector<Caller> running_;
    // Last, so that they end first.
    std::vector<std::jthread> threads_;
    std::jthread timer_;
};

}  // namespace sanquan::node
