// The days and years that statements are compared with, in China Standard Time.
//
// Example: 16:00 UTC on 30 June 2027 is midnight in China, so its statement day is "2027-07-01". At
// that moment the accounts year changes from 2025 to 2026.
#pragma once

#include <cstdint>
#include <string>

#include "contracts/core/explain.h"
#include "contracts/policy/statements.h"

namespace sanquan::contracts {

// As a date field writes it: "2027-03-31".
inline std::string statement_day(TimeMs time) {
    constexpr std::uint64_t kChinaAheadMs = 28'800'000;
    return iso_time(TimeMs{time.value + kChinaAheadMs}).substr(0, 10);
}

// The latest year whose accounts are due. Companies have until the end of June to close them.
inline std::uint64_t accounts_year(TimeMs time) {
    const bool is_first_half = statement_day(time).substr(5) < "07";
    return statement_year(time) - (is_first_half ? 2 : 1);
}

}  // namespace sanquan::contracts
