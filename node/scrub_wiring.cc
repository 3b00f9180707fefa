// Node's part in the background check: what the scrubber gets, and how a node that damage has stopped is rescued.
#include "node/base/log.h"
#include "node/node.h"
#include "node/scrub/scrubber.h"

namespace sanquan::node {

void Node::make_scrubber(const NodeConfig& config) {
    if (config.scrub.megabytes_per_second == 0) {
        set_check_report({});
        return;
    }
    scrubber_ = std::make_unique<Scrubber>(
        ScrubberParts{{directory_->path(), genesis_, *blocks_, state_.get()},
                      *network_,
                      config.scrub.megabytes_per_second,
                      [this] {
                          const NodeHealth health = service_->health();
                          return health.votes && health.voting == health.needed &&
                                 health.validators > health.needed;
                      },
                      [this] {
                          const std::lock_guard lock(mutex_);
                          must_reopen_ = true;
                          ended_.notify_all();
                      }});
}

void Node::rescue(std::unique_lock<std::mutex>& lock) {
    if (scrubber_ == nullptr || stop_requested_ || !failure_ || failure_->code != Code::kCorrupt) {
        return;
    }
    log(LogLevel::kError, "stopped_for_repair", {{"error", to_string(*failure_)}});
    // It neither votes nor executes from here on, but its peers can still send it blocks.
    lock.unlock();
    waiters_->stop();
    runner_->stop();
    executor_->stop();
    const auto has_given_up = std::make_shared<bool>(false);
    scrubber_->rescue([this, has_given_up] {
        const std::lock_guard held(mutex_);
        *has_given_up = true;
        ended_.notify_all();
    });
    lock.lock();
    ended_.wait(lock, [&] { return stop_requested_ || must_reopen_ || *has_given_up; });
    if (must_reopen_) {
        failure_.reset();
    }
}

}  // namespace sanquan::node
