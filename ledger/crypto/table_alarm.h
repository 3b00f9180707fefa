// TableAlarm: remembers that a signature table answered wrongly, after which none is used (D15).
//
// Nothing lowers it again. Thread-safe.
#pragma once

#include <atomic>
#include <functional>
#include <mutex>
#include <string>
#include <utility>

namespace sanquan {

class TableAlarm {
  public:
    // `listener` hears the first reason, on the thread that raises the alarm.
    explicit TableAlarm(std::function<void(const std::string&)> listener = {})
        : listener_(std::move(listener)) {}

    void raise(const std::string& reason) {
        std::call_once(once_, [&] {
            reason_ = reason;
            is_raised_ = true;
            if (listener_) {
                listener_(reason);
            }
        });
    }

    [[nodiscard]] bool is_raised() const { return is_raised_; }
    // Empty until the alarm is raised.
    [[nodiscard]] std::string reason() const { return is_raised_ ? reason_ : std::string(); }

  private:
    const std::function<void(const std::string&)> listener_;
    std::once_flag once_;
    std::string reason_;  // written once, before is_raised_
    std::atomic<bool> is_raised_ = false;
};

}  // namespace sanquan
