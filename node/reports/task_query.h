// Which of its tasks a reader asks for. Pure.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace sanquan::reports {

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
