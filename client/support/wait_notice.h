// Reports what a command waits for, once the wait has lasted three seconds.
//
// A thread of its own speaks, so blocking calls are covered too. Only waits of the command's thread count.
// Every request to a node is such a wait by itself.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <list>
#include <map>
#include <mutex>
#include <string>
#include <thread>

namespace sanquan::inline support {

class Wait;

// Lives while a command runs.
class WaitNotices {
  public:
    using Listener = void (*)(const std::string& sentence);

    // `listener` is called from any thread. Without one, waits are not timed.
    WaitNotices(bool chinese, Listener listener);
    ~WaitNotices();
    WaitNotices(const WaitNotices&) = delete;
    WaitNotices& operator=(const WaitNotices&) = delete;

    // For a wait that is a series of pauses, and that the caller has timed itself.
    static void announce(const std::string& english, const std::string& chinese);

  private:
    friend class Wait;
    using Clock = std::chrono::steady_clock;
    struct Entry {
        std::string sentence;
        Clock::time_point began;
    };

    void start_thread();
    void tell(const std::string& sentence);

    bool chinese_;
    Listener listener_;
    WaitNotices* outer_;
    std::mutex mutex_;
    std::condition_variable ended_;
    bool is_over_ = false;
    std::list<Entry> waits_;  // the innermost first
    std::map<std::string, Clock::time_point> told_;
    std::thread thread_;
};

// Marks its scope as a wait.
class Wait {
  public:
    Wait(const std::string& english, const std::string& chinese);
    ~Wait();
    Wait(const Wait&) = delete;
    Wait& operator=(const Wait&) = delete;

    // The work has advanced, so the wait begins anew.
    void restart();

  private:
    WaitNotices* notices_;
    std::list<WaitNotices::Entry>::iterator entry_;
};

// For a follower whose node has not reached its last block.
void announce_lagging_node(std::uint64_t height);

}  // namespace sanquan::inline support
