#include "client/support/patience.h"

#include <algorithm>
#include <thread>

#include "client/support/error_text.h"
#include "client/support/visible.h"
#include "client/support/wait_notice.h"

namespace sanquan::inline support {

bool Poll::again() const {
    const Clock::duration elapsed = waited();
    if (elapsed >= patience_) {
        return false;
    }
    time_->let_pass(pause_after(elapsed));
    return true;
}

Poll::Clock::duration Poll::pause_after(Clock::duration elapsed) const {
    constexpr int kWaitedPerPause = 10;
    return std::min(std::max(pause_, std::min(elapsed / kWaitedPerPause, pause_max_)),
                    patience_ - elapsed);
}

bool awaits_task_index(const Error& error) {
    return error.code == Code::kTimeout &&
           error.context.find("index of tasks") != std::string::npos;
}

bool Patience::allows_retry(const Error& error, Clock::time_point now) {
    const bool is_busy = error.code == Code::kRateLimited || error.code == Code::kPoolFull ||
                         awaits_task_index(error);
    if (!is_busy && (progress_ == nullptr || error.code != Code::kTimeout)) {
        return false;
    }
    if (progress_ != nullptr) {
        progress_->update(visible(error.context));
        // A node that is catching up says how far it is, so a new sentence means progress.
        if (heard_.insert(error.context).second) {
            advanced_ = now;
            busy_answers_ = 0;
        }
    }
    busy_answers_ = is_busy ? busy_answers_ + 1 : 0;
    if (progress_ == nullptr && busy_answers_ * kRetryPause == std::chrono::seconds(3)) {
        const std::string cause = visible(to_string(error));
        WaitNotices::announce("waiting for a busy node: " + cause,
                              "节点繁忙，正在等待：" + in_chinese(cause));
    }
    return is_busy ? busy_answers_ <= kBusyRetriesMax : now - advanced_ <= stalled_max_;
}

}  // namespace sanquan::inline support
