#include "node/service/full_check.h"

#include "contracts/invariants/whole_state.h"
#include "node/base/log.h"

namespace sanquan::node {
namespace {

// A node that has just started has to catch up first.
constexpr auto kFirstAfter = std::chrono::minutes(1);

}  // namespace

FullCheck::FullCheck(Executor& executor, std::chrono::hours every,
                     std::function<void(const Error&, Height)> on_breach)
    : executor_(executor),
      every_(every),
      on_breach_(std::move(on_breach)),
      due_(every.count() == 0 ? Clock::time_point::max() : Clock::now() + kFirstAfter) {}

FullCheck::Clock::time_point FullCheck::on_timer(Clock::time_point now) {
    if (now >= due_) {
        due_ = now + every_;
        executor_.look([this](const ExecutedBlock& head) { check(head); });
    }
    return due_;
}

void FullCheck::check(const ExecutedBlock& head) {
    const auto began = Clock::now();
    const Status status = contracts::check_whole_state(
        *head.state, [&](ByteView prefix, ByteView after, std::size_t limit) {
            // With nothing more to see the walk ends at once.
            return stopped_ ? std::vector<std::pair<Bytes, Bytes>>()
                            : head.state->scan(prefix, after, limit);
        });
    if (stopped_) {
        return;
    }
    const auto took =
        std::chrono::duration_cast<std::chrono::milliseconds>(Clock::now() - began).count();
    if (!status) {
        on_breach_(status.error(), head.height());
        return;
    }
    took_ms_ = static_cast<std::uint64_t>(took);
    height_ = head.height().value;
    log(LogLevel::kInfo, "whole_state_checked",
        {{"height", head.height()},
         {"keys", head.state->live_keys()},
         {"took_ms", static_cast<std::uint64_t>(took)}});
}

}  // namespace sanquan::node
