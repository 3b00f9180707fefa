// A fast hash of state keys for tables in memory. No result depends on it, so colliding keys cost only time.
#pragma once

#include <cstdint>
#include <cstring>

#include "ledger/base/bytes.h"

namespace sanquan {

inline std::uint64_t spread(ByteView key) {
    std::uint64_t hash = key.size();
    for (; key.size() >= 8; key.remove_prefix(8)) {
        std::uint64_t word = 0;
        std::memcpy(&word, key.data(), sizeof word);
        hash = (hash ^ word) * 0x9E37'79B9'7F4A'7C15U;
        hash ^= hash >> 29U;
    }
    for (const char octet : key) {
        hash = (hash ^ static_cast<unsigned char>(octet)) * 0x9E37'79B9'7F4A'7C15U;
    }
    return hash ^ (hash >> 32U);
}

}  // namespace sanquan
