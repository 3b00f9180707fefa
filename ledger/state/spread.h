// A fast hash of state keys for tables in memory. No result depends on it, so colliding keys cost only time.
#pragma once

#include <cstdint>
#include <cstring>

#include "ledger/base/bytes.h"

namespace sanquan {

inline std::uint64_t spread(ByteView key) {
    std::uint64_t hash = key.size();
    const auto mix = [&](std::size_t from, std::size_t size) {
        std::uint64_t word = 0;
        std::memcpy(&word, key.data() + from, size);
        hash = (hash ^ word) * 0x9E37'79B9'7F4A'7C15U;
        hash ^= hash >> 29U;
    };
    for (std::size_t from = 0; from + 8 < key.size(); from += 8) {
        mix(from, 8);
    }
    if (key.size() >= 8) {
        mix(key.size() - 8, 8);  // overlapping the word before is cheaper than a loop over bytes
    } else if (!key.empty()) {
        mix(0, key.size());
    }
    hash *= 0x9E37'79B9'7F4A'7C15U;
    return hash ^ (hash >> 32U);
}

}  // namespace sanquan
