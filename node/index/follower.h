// A thread that keeps indexes level with the ledger. The indexes take turns on it.
//
// The thread starts with the first wake(), so a node that needs no index pays nothing. Thread-safe.
#pragma once

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <stop_token>
#include <thread>
#include <vector>

namespace sanquan::node {

class Follower {
  public:
    using Clock = std::chrono::steady_clock;

    class Index {
      public:
        virtual ~Index() = default;
        // Does a bounded piece of work, because the other indexes wait meanwhile. Returns the pause until its next turn.
        virtual Clock::duration take_turn() = 0;
    };

    // Gives `index` a turn within `delay`, and further turns as it asks for them. It must live until stop().
    void wake(Index& index, Clock::duration delay = {});
    // Waits for the present turn, and gives no more. Nobody may call wake() from then on.
    void stop() { thread_ = {}; }

  private:
    struct Turn {
        Index* index = nullptr;
        Clock::time_point due;
    };

    void run(const std::stop_token& stop);
    void schedule(Index& index, Clock::duration delay);  // needs the mutex

    std::mutex mutex_;  // guards what follows
    std::condition_variable_any changed_;
    std::vector<Turn> turns_;
    bool is_woken_ = false;
    std::jthread thread_;  // last, so that it ends first
};

}  // namespace sanquan::node
