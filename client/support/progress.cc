#include "client/support/progress.h"

#include <utility>

#include "client/support/error_text.h"
#include "client/support/wait_notice.h"

namespace sanquan::inline support {

Progress::Progress(const Session& session, std::string what)
    : session_(session),
      visible_(session.draws_progress()),
      what_(std::move(what)),
      start_(std::chrono::steady_clock::now()),
      drawn_(start_) {}

void Progress::update(const std::string& state) {
    const auto now = std::chrono::steady_clock::now();
    // A log gets one line, so that a command that takes long never looks dead.
    if (!visible_ && now - drawn_ >= std::chrono::seconds(5)) {
        drawn_ = std::chrono::steady_clock::time_point::max();
        const std::string line = what_ + ": " + translated(session_, state);
        WaitNotices::announce(line, line);
    }
    if (!visible_ || now - start_ < std::chrono::seconds(2) ||
        now - drawn_ < std::chrono::milliseconds(200)) {
        return;
    }
    drawn_ = now;
    drawn_once_ = true;
    session_.draw_progress(what_ + ": " + translated(session_, state));
}

Progress::~Progress() {
    if (drawn_once_) {
        session_.draw_progress("");
    }
}

}  // namespace sanquan::inline support
