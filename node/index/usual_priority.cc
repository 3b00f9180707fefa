#include "node/index/usual_priority.h"

#include <condition_variable>
#include <mutex>
#include <stop_token>
#include <thread>

namespace sanquan::node {
namespace {

class ThreadStarter {
  public:
    void run(const std::function<void()>& work) {
        std::unique_lock lock(mutex_);
        changed_.wait(lock, [&] { return work_ == nullptr; });
        work_ = &work;
        changed_.notify_all();
        changed_.wait(lock, [&] { return work_ != &work; });
    }

  private:
    void serve(const std::stop_token& stop) {
        std::unique_lock lock(mutex_);
        while (changed_.wait(lock, stop, [&] { return work_ != nullptr; })) {
            (*work_)();
            work_ = nullptr;
            changed_.notify_all();
        }
    }

    std::mutex mutex_;  // guards what follows
    std::condition_variable_any changed_;
    const std::function<void()>* work_ = nullptr;
    std::jthread thread_{[this](const std::stop_token& stop) { serve(stop); }};
};

}  // namespace

void run_at_usual_priority(const std::function<void()>& work) {
    static ThreadStarter starter;
    starter.run(work);
}

}  // namespace sanquan::node
