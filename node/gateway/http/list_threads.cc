#include "node/gateway/http/list_threads.h"

#include <pthread.h>

#include <algorithm>
#include <exception>
#include <utility>

#include "node/base/log.h"

namespace sanquan::node {

bool ListThreads::post(Caller caller, Work work) {
    const std::lock_guard lock(mutex_);
    if (waiting_.size() >= kWaitingMax ||
        std::cmp_greater_equal(std::ranges::count(waiting_, caller, &Job::caller),
                               kWaitingPerCallerMax)) {
        return false;
    }
    waiting_.push_back({std::move(caller), std::move(work)});
    if (threads_.size() < std::min(kThreads, running_.size() + waiting_.size())) {
        threads_.emplace_back([this](const std::stop_token& stop) { run(stop); });
    }
    changed_.notify_one();
    return true;
}

bool ListThreads::may_start(const Caller& caller) const {
    const auto own = std::ranges::count(running_, caller);
    if (caller.is_member) {
        return std::cmp_less(own, kRunningPerMemberMax);
    }
    return own == 0 && std::cmp_less(std::ranges::count(running_, false, &Caller::is_member),
                                     kRunningOfStrangersMax);
}

void ListThreads::run(const std::stop_token& stop) {
    pthread_setname_np(pthread_self(), "lists");
    std::unique_lock lock(mutex_);
    auto next = waiting_.end();
    const auto find_next = [&] {
        next =
            std::ranges::find_if(waiting_, [&](const Job& job) { return may_start(job.caller); });
        return next != waiting_.end();
    };
    while (changed_.wait(lock, stop, find_next) && !stop.stop_requested()) {
        const Job job = std::move(*next);
        waiting_.erase(next);
        running_.push_back(job.caller);
        // One job that ends may let two start: its caller's next one, and another stranger's.
        changed_.notify_one();
        lock.unlock();
        try {
            job.work(stop);
        } catch (const std::exception& thrown) {
            log(LogLevel::kWarn, "client_handler_failed", {{"what", thrown.what()}});
        }
        lock.lock();
        running_.erase(std::ranges::find(running_, job.caller));
    }
}

}  // namespace sanquan::node
