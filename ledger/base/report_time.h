// How long a node may work on a report, and how long its answer is awaited. Nodes and clients must agree on both.
#pragma once

#include <chrono>
#include <string_view>

namespace sanquan {

// BOUND: enough to add up a million deals on a slow machine.
constexpr std::chrono::seconds kReportTimeMax{600};
// This includes the report's time in the queue. Asking again sooner would only start the work anew.
constexpr std::chrono::seconds kReportAnswerTimeMax = kReportTimeMax + std::chrono::seconds(20);

// Whether a GET of this path and query may add up a whole period or the whole state.
constexpr bool may_be_report(std::string_view target) {
    return target.starts_with("/v1/reports/") || target.starts_with("/v1/books/") ||
           (target.starts_with("/v1/deals?") &&
            target.find("table=sums") != std::string_view::npos);
}

}  // namespace sanquan
