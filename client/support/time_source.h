// The clocks and pauses of code that waits. A test supplies its own, so that no time really passes. Any thread.
#pragma once

#include <chrono>

#include "ledger/base/ids.h"

namespace sanquan::inline support {

class TimeSource {
  public:
    virtual ~TimeSource() = default;

    [[nodiscard]] virtual std::chrono::steady_clock::time_point steady() const = 0;
    // The time of day, which may be wrong and may jump.
    [[nodiscard]] virtual TimeMs wall() const = 0;
    virtual void let_pass(std::chrono::steady_clock::duration pause) = 0;
};

TimeSource& machine_time();

}  // namespace sanquan::inline support
