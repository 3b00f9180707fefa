// Drills: one accident each on an otherwise healthy network, and a figure that must stay within its bound.
#pragma once

#include <cstdint>
#include <span>

#include "tests/sim/simulator.h"

namespace sanquan::sim {

struct Drill {
    const char* name;
    const char* unit;
    std::uint64_t bound;
    std::uint64_t (*measure)(Simulator&);
};

[[nodiscard]] std::span<const Drill> drills();

}  // namespace sanquan::sim
