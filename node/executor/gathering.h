// Gathering: whether a leader waits for more transactions before it builds its block. Executor's thread only.
//
// A block costs signatures, messages and disk syncs however little it holds. Where cores are scarce, many small blocks
// take the time that the transactions need. So a leader waits, but only while cores are scarce and transactions keep
// arriving. At light load, or with cores to spare, it never does.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>

namespace sanquan::node {

class Gathering {
  public:
    using Clock = std::chrono::steady_clock;

    struct Pool {
        std::uint64_t arrivals = 0;  // ever
        std::size_t bytes = 0;
    };

    // `longest` counts from the execution of the block before. Zero turns gathering off.
    explicit Gathering(Clock::duration longest) : longest_(longest) {}

    // Executing a block took from `began` to `ended`, and the thread computed for `computed` of that.
    void note_block(std::size_t transactions, Clock::time_point began, Clock::time_point ended,
                    Clock::duration computed);
    // When to ask again, or nothing if the leader should build now.
    std::optional<Clock::time_point> wait(Clock::time_point now, const Pool& pool);

  private:
    const Clock::duration longest_;
    Clock::duration computed_{};  // for recent blocks; older ones count less
    Clock::duration held_up_{};   // likewise
    Clock::time_point end_;       // of the wait that the last block allows
    Clock::time_point next_look_;
    std::optional<std::uint64_t> arrivals_;  // at the last look of this wait
};

}  // namespace sanquan::node
