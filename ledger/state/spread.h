// A fast hash of state keys for tables in memory. No result depends on it, so colliding keys cost only time.
#pragma once

#include <algorithm>
#include <cstdint>
#include <cstring>

#include "ledger/base/bytes.h"

namespace sanquan {

inline std::uint64_t spread(ByteView key) {
    __extension__ using Wide = unsigned __int128;
    std::uint64_t hash = key.size() ^ 0xD6E8'FEB8'6659'FD93U;
    const auto word = [&](std::size_t from, std::size_t size = 8) {
        std::uint64_t value = 0;
        std::memcpy(&value, key.data() + from, size);
        return value;
    };
    const auto mix = [&](std::uint64_t first, std::uint64_t second) {
        const Wide product = Wide{first ^ 0x9E37'79B9'7F4A'7C15U} * (second ^ hash);
        hash = static_cast<std::uint64_t>(product) ^ static_cast<std::uint64_t>(product >> 64U);
    };
    std::size_t from = 0;
    for (; from + 16 < key.size(); from += 16) {
        mix(word(from), word(from + 8));
    }
    if (key.size() >= 8) {
        // Overlapping earlier words is cheaper than a loop over bytes.
        mix(word(std::min(from, key.size() - 8)), word(key.size() - 8));
    } else if (!key.empty()) {
        mix(word(0, key.size()), 0);
    }
    mix(0, 0);
    return hash;
}

}  // namespace sanquan
