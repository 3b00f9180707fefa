// Writes each step of a long command to standard error, and repeats it with its figures while it lasts.
#pragma once

#include <chrono>
#include <condition_variable>
#include <iostream>
#include <mutex>
#include <string>
#include <thread>

#include "node/repair/source.h"

namespace sanquan::node {

class ProgressLines {
  public:
    // It must not outlive this object.
    RepairProgress listener() {
        return [this](const std::string& step, std::uint64_t done, std::uint64_t total) {
            const std::lock_guard lock(mutex_);
            if (step != step_) {
                step_ = step;
                std::cerr << step << '\n';
            }
            done_ = done;
            total_ = total;
        };
    }

  private:
    void repeat(const std::stop_token& stop) {
        std::unique_lock lock(mutex_);
        std::condition_variable_any woken;
        // The pauses grow, so that a repair of hours does not fill a log.
        for (int line = 0; !woken.wait_for(lock, stop, std::chrono::seconds(2 + line / 10),
                                           [&] { return stop.stop_requested(); });
             ++line) {
            if (total_ > 0) {
                std::cerr << "  " << done_ << " of " << total_ << '\n';
            } else if (!step_.empty()) {
                std::cerr << "  still " << step_ << '\n';
            }
        }
    }

    std::mutex mutex_;  // guards what follows
    std::string step_;
    std::uint64_t done_ = 0;
    std::uint64_t total_ = 0;
    std::jthread thread_{[this](const std::stop_token& stop) { repeat(stop); }};
};

}  // namespace sanquan::node
