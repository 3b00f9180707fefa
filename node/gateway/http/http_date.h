// The value of the Date header (RFC 9110, 6.6.1), from which a client can learn the node's time. Any thread.
#pragma once

#include <array>
#include <ctime>
#include <string>

#include "node/base/wall_clock.h"

namespace sanquan::node {

// The present time as "Sun, 06 Nov 1994 08:49:37 GMT". The names are English because the node keeps the C locale.
inline std::string http_date() {
    const auto seconds = static_cast<std::time_t>(wall_clock().value / 1'000);
    std::tm parts{};
    gmtime_r(&seconds, &parts);
    std::array<char, 32> text{};
    return {text.data(), std::strftime(text.data(), text.size(), "%a, %d %b %Y %T GMT", &parts)};
}

}  // namespace sanquan::node
