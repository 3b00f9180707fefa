#include "node/runtime/event_queue.h"

#include <algorithm>
#include <cstdint>

namespace sanquan::node {
namespace {

// After a pause of the whole process time has not passed for the protocol: others have moved on anyway.
constexpr std::int64_t kTicksAtOnceMax = 200;
// A longer gap between two looks at the clock means that this node was not listening (SPEC 12.6).
constexpr auto kGapCounted = std::chrono::milliseconds(50);

}  // namespace

consensus::Event EventQueue::pop() {
    consensus::Event event = std::move(events_.front());
    events_.pop_front();
    return event;
}

void EventQueue::push_ticks() {
    const auto now = Strand::Clock::now();
    std::int64_t ticks = (now - last_tick_) / tick_;
    last_tick_ += ticks * tick_;
    ticks = std::min(ticks, kTicksAtOnceMax);
    // ORDER: before the events that ended the wait, else a timer that they start would be late at once.
    for (std::int64_t i = 0; i < ticks; ++i) {
        events_.emplace_front(consensus::TickElapsed{/*missed=*/i * tick_ >= kGapCounted});
    }
}

}  // namespace sanquan::node
