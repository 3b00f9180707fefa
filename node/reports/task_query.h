// Which of its tasks a reader asks for. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace sanquan::reports {

inline constexpr std::uint64_t kTaskDayMs = 86'400'000;
// How long a mere notice stays listed.
inline constexpr std::uint64_t kNewsMs = 14 * kTaskDayMs;

// The latest end that counts as soon.
inline std::uint64_t task_horizon_ms(std::uint64_t now_ms, std::optional<std::uint64_t> days) {
    constexpr std::uint64_t kUsualDays = 30;
    return now_ms + (days.value_or(kUsualDays) * kTaskDayMs);
}

// A task's rank by deadline, and its id. Finishing other tasks does not move it.
using TaskPlace = std::pair<std::uint64_t, std::string>;

struct TaskQuery {
    std::vector<std::string> words = {};  // each must occur, in any case of letters
    std::string kind = {};                // narrows the rows, but not the counts
    std::string sector = {};
    bool only_late = false;
    bool latest_first = false;
    TaskPlace after = {};
    std::size_t limit = 1;
};

}  // namespace sanquan::reports
