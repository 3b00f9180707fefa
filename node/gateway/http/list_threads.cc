#include "node/gateway/http/list_threads.h"

#include <pthread.h>
#include <sys/resource.h>

#include <algorithm>
#include <exception>
#include <utility>

#include "node/base/log.h"

namespace sanquan::node {

void ListThreads::post(Caller caller, Work work, std::function<void()> refuse) {
    std::unique_lock lock(mutex_);
    if (waiting_.size() >= limits_.waiting ||
        std::cmp_greater_equal(std::ranges::count(waiting_, caller, &Job::caller),
                               limits_.waiting_per_caller)) {
        lock.unlock();
        refuse();
        return;
    }
    waiting_.push_back(
        {std::move(caller), std::move(work), std::move(refuse), Clock::now() + limits_.wait});
    const std::size_t jobs = running_.size() + waiting_.size();
    if (threads_.size() < std::min(limits_.running, jobs)) {
        threads_.emplace_back([this](const std::stop_token& stop) { run(stop); });
    }
    if (jobs > 1 && !timer_.joinable()) {
        timer_ = std::jthread([this](const std::stop_token& stop) { refuse_overdue(stop); });
    }
    changed_.notify_one();
}

// All jobs may wait equally long, so a new one is never due before this thread wakes.
void ListThreads::refuse_overdue(const std::stop_token& stop) {
    pthread_setname_np(pthread_self(), "list-timer");
    std::condition_variable_any stopped;
    std::unique_lock lock(mutex_);
    while (!stop.stop_requested()) {
        const auto now = Clock::now();
        const auto due = waiting_.empty() ? now + limits_.wait : waiting_.front().deadline;
        if (due > now) {
            stopped.wait_until(lock, stop, due, [] { return false; });
            continue;
        }
        const Job job = std::move(waiting_.front());
        waiting_.pop_front();
        lock.unlock();
        job.refuse();
        lock.lock();
    }
}

bool ListThreads::may_start(const Caller& caller) const {
    const auto own = std::ranges::count(running_, caller);
    if (caller.is_member) {
        return std::cmp_less(own, limits_.running_per_member);
    }
    return own == 0 && std::cmp_less(std::ranges::count(running_, false, &Caller::is_member),
                                     kRunningOfStrangersMax);
}

void ListThreads::run(const std::stop_token& stop) {
    pthread_setname_np(pthread_self(), "lists");
    // On Linux this concerns only the calling thread. If it fails, the work merely keeps its priority.
    if (limits_.niceness != 0) {
        ::setpriority(PRIO_PROCESS, 0, ::getpriority(PRIO_PROCESS, 0) + limits_.niceness);
    }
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
