// Which time a leader gives its block, and what a voter makes of that time (SPEC 12).
//
// The node reads the clock and calls these functions; the replica learns only the verdict.
#pragma once

#include <algorithm>
#include <cstdint>

#include "consensus/rules.h"
#include "ledger/base/ids.h"

namespace sanquan::consensus {

// How far a proposal's time may be from the voter's clock. None of these grows with back-off.
struct TimeBounds {
    std::uint64_t ahead_ms = 500;
    std::uint64_t behind_ms = 4'000;
    std::uint64_t vouched_ahead_ms = 10'000;  // once f + 1 validators have voted for it
};

struct ProposedTime {
    TimeMs parent;
    TimeMs block;
    bool empty = false;  // the block has no transactions
};

enum class TimeVerdict : std::uint8_t {
    kTimely,
    kDoubtful,  // the voter's own clock may be the wrong one
    kRefused,
};

// `anchor` is that of BuildPayload.
[[nodiscard]] inline TimeMs time_to_propose(TimeMs parent, TimeMs clock, bool anchor) {
    return {anchor ? parent.value + 1 : std::max(parent.value + 1, clock.value)};
}

// `clock` is the voter's, read when the proposal arrived.
[[nodiscard]] inline TimeVerdict judge_time(const ProposedTime& time, TimeMs clock,
                                            const TimeBounds& bounds) {
    const bool smallest_step = time.block.value == time.parent.value + 1;
    if (time.block < clock) {
        const bool late =
            clock.value - time.block.value > bounds.behind_ms && enforced(Rule::kNoBackdating);
        const bool anchor = smallest_step && time.empty;
        return late && !anchor ? TimeVerdict::kDoubtful : TimeVerdict::kTimely;
    }
    const std::uint64_t ahead = time.block.value - clock.value;
    if (ahead <= bounds.ahead_ms || (smallest_step && enforced(Rule::kSmallestStep)) ||
        !enforced(Rule::kNoPostdating)) {
        return TimeVerdict::kTimely;
    }
    return ahead <= bounds.vouched_ahead_ms ? TimeVerdict::kDoubtful : TimeVerdict::kRefused;
}

}  // namespace sanquan::consensus
