#include "node/executor/gathering.h"

#include <algorithm>

namespace sanquan::node {
namespace {

// Below this, a few clients are probably waiting for their answers, and no more would come.
constexpr std::size_t kBusyBlockTransactions = 24;
// With so much waiting, a block is worth its cost.
constexpr std::size_t kEnoughBytes = 512U << 10U;
// Longer than the pause between two frames of gossip (intake.cc).
constexpr auto kLookPause = std::chrono::milliseconds(12);

}  // namespace

void Gathering::note_block(std::size_t transactions, Clock::time_point began,
                           Clock::time_point ended, Clock::duration computed) {
    computed_ += computed - (computed_ / 8);
    held_up_ += std::max(ended - began - computed, Clock::duration()) - (held_up_ / 8);
    const bool are_cores_scarce = held_up_ > computed_ / 4;
    end_ = are_cores_scarce && transactions >= kBusyBlockTransactions ? ended + longest_ : ended;
}

std::optional<Gathering::Clock::time_point> Gathering::wait(Clock::time_point now,
                                                            const Pool& pool) {
    const bool is_due = !arrivals_ || now >= next_look_;
    if (now >= end_ || pool.bytes >= kEnoughBytes || (is_due && arrivals_ == pool.arrivals)) {
        arrivals_.reset();
        return std::nullopt;
    }
    if (is_due) {
        arrivals_ = pool.arrivals;
        next_look_ = now + kLookPause;
    }
    return std::min(next_look_, end_);
}

}  // namespace sanquan::node
