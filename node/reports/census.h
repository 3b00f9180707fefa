// Counts the datasets and platforms of each sector, for `catalogue`, `platforms` and `scorecard`. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "contracts/tenders/franchises.h"
#include "node/reports/source.h"

namespace sanquan::reports {

// The targets of the provincial policy.
inline constexpr std::uint64_t kDatasetsTarget = 200;
inline constexpr std::uint64_t kRealTimePercentTarget = 60;
inline constexpr std::uint64_t kPlatformsTarget = 20;

struct Datasets {
    std::uint64_t registered = 0;
    std::uint64_t overdue = 0;    // still uncertified when the authority's time has run out
    std::uint64_t active = 0;     // certified, not stopped, published and distinct
    std::uint64_t real_time = 0;  // active and declared real-time
    std::uint64_t collected = 0;  // real-time, with a recorded batch
    std::uint64_t punctual = 0;   // real-time, and among the assets that the caller names
};

// By sector, including those without datasets.
Result<std::map<std::string, Datasets>> count_datasets(const Source& source,
                                                       const std::set<std::string>& punctual = {});

// The running franchises whose platform can act, by sector and then in order of award.
Result<std::vector<contracts::Franchise>> live_franchises(const Source& source);
// Those that have ended or are yet to begin. The reports of earlier rules stay as they were released, so they get none.
Result<std::vector<contracts::Franchise>> other_franchises(const Source& source);

// When an authority is late with a matter that has waited for it since `asked_ms`.
TimeMs office_deadline(const Source& source, std::uint64_t asked_ms);

}  // namespace sanquan::reports
