// How a node's reason for not being ready ends while it catches up. The node writes it, and the command line reads it back
// to say it in the user's language.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "ledger/base/number.h"

namespace sanquan {

inline std::string time_left_text(std::uint64_t minutes) {
    return ", about " + std::to_string(minutes) + " min left";
}

// The minutes with which `reason` ends, or 0.
inline std::uint64_t minutes_left_in(std::string_view reason) {
    constexpr std::string_view kDecimal = "0123456789";
    const std::string_view front = reason.substr(0, reason.find_last_of(kDecimal) + 1);
    const std::uint64_t minutes =
        parse_whole<std::uint64_t>(front.substr(front.find_last_not_of(kDecimal) + 1)).value_or(0);
    return reason.ends_with(time_left_text(minutes)) ? minutes : 0;
}

}  // namespace sanquan
