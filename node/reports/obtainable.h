// Counts the datasets whose files can be obtained, and the applications for them, for `targets`, `catalogue` and `scorecard`. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "node/reports/figures.h"
#include "node/reports/source.h"

namespace sanquan::reports {

struct Obtainable {
    std::uint64_t open = 0;
    std::uint64_t on_application = 0;
    std::uint64_t shared = 0;
    std::uint64_t applications = 0;
    std::uint64_t refused = 0;
    std::uint64_t overdue = 0;

    // What the policy's target counts. Sharing between offices opens nothing to the public.
    [[nodiscard]] std::uint64_t by_public() const { return open + on_application; }
};

struct ObtainableCensus {
    Obtainable all;
    std::map<std::string, Obtainable> sectors;
    Tables overdue;  // the overdue applications that the reader may see

    // The table `provided`.
    [[nodiscard]] Table by_sector() const;
};

Result<ObtainableCensus> count_obtainable(const Source& source);

}  // namespace sanquan::reports
