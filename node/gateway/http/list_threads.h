// The threads that answer requests for lists.
//
// A list passes over any number of records that its reader may not see, so it may take long. On a gateway thread it would
// hold up those who submit. SECURITY: every list comes here, short or long, and only its caller decides its place in the queue.
// If long lists alone waited or were refused, a caller could count hidden records by choosing where a page starts. Thread-safe.
#pragma once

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
    // BOUND: neither one organisation nor all strangers together can take every thread.
    static constexpr std::size_t kThreads = 4;
    static constexpr std::size_t kRunningPerMemberMax = 2;
    static constexpr std::size_t kRunningOfStrangersMax = 2;  // and one for each address
    static constexpr std::size_t kWaitingPerCallerMax = 64;
    static constexpr std::size_t kWaitingMax = 1'024;

    struct Caller {
        std::string name;  // the organisation, or a stranger's address
        bool is_member = false;
        bool operator==(const Caller&) const = default;
    };
    // The token tells the work to give up, because the gateway ends.
    using Work = std::function<void(const std::stop_token&)>;

    // Queues the work, or returns false when too much is waiting. What still waits at the end is dropped.
    [[nodiscard]] bool post(Caller caller, Work work);

  private:
    struct Job {
        Caller caller;
        Work work;
    };

    void run(const std::stop_token& stop);
    [[nodiscard]] bool may_start(const Caller& caller) const;  // needs the mutex

    std::mutex mutex_;  // guards what follows
    std::condition_variable_any changed_;
    std::deque<Job> waiting_;
    std::vector<Caller> running_;
    std::vector<std::jthread> threads_;  // last, so that they end first
};

}  // namespace sanquan::node
