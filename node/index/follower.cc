#include "node/index/follower.h"

#include <pthread.h>

#include <algorithm>

#include "node/index/usual_priority.h"

namespace sanquan::node {

void Follower::schedule(Index& index, Clock::duration delay) {
    const Clock::time_point due = Clock::now() + delay;
    const auto known = std::ranges::find(turns_, &index, &Turn::index);
    if (known == turns_.end()) {
        turns_.push_back({&index, due});
    } else {
        known->due = std::min(known->due, due);
    }
}

void Follower::wake(Index& index, Clock::duration delay) {
    const std::lock_guard lock(mutex_);
    schedule(index, delay);
    is_woken_ = true;
    if (!thread_.joinable()) {
        run_at_usual_priority(
            [this] { thread_ = std::jthread([this](const std::stop_token& stop) { run(stop); }); });
    }
    changed_.notify_one();
}

void Follower::run(const std::stop_token& stop) {
    pthread_setname_np(pthread_self(), "index");
    std::unique_lock lock(mutex_);
    while (!stop.stop_requested()) {
        const auto next = std::ranges::min_element(turns_, {}, &Turn::due);
        const Turn turn = *next;
        if (turn.due > Clock::now()) {
            is_woken_ = false;
            changed_.wait_until(lock, stop, turn.due, [this] { return is_woken_; });
            continue;
        }
        // ORDER: before the turn, so that a wake() during the turn leads to another one.
        turns_.erase(next);
        lock.unlock();
        const Clock::duration pause = turn.index->take_turn();
        lock.lock();
        schedule(*turn.index, pause);
    }
}

}  // namespace sanquan::node
