// What the exchanges ask of a new listing, so that a seller's program can write it into the split. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "node/reports/steps/steps.h"

namespace sanquan::steps {

// Basis points of each payment.
struct Tariff {
    std::uint64_t files = 0;
    std::uint64_t calls = 0;
};

// By exchange. A tariff is public, so the reader does not matter.
std::map<std::string, Tariff> tariffs_in_force(const Question& question);

}  // namespace sanquan::steps
