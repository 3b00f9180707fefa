#include "ledger/base/bytes.h"

#include <array>
#include <cstring>

namespace sanquan {
namespace {

int nibble(char c) {
    if (c >= '0' && c <= '9') {
        return c - '0';
    }
    if (c >= 'a' && c <= 'f') {
        return c - 'a' + 10;
    }
    return -1;
}

}  // namespace

void write_hex(ByteView bytes, char* out) {
    static constexpr auto kPairs = [] {
        constexpr std::string_view kDigits = "0123456789abcdef";
        std::array<std::array<char, 2>, 256> pairs{};
        for (std::size_t octet = 0; octet < pairs.size(); ++octet) {
            pairs[octet] = {kDigits[octet >> 4U], kDigits[octet & 15U]};
        }
        return pairs;
    }();
#pragma GCC unroll 4
    for (std::size_t at = 0; at < bytes.size(); ++at) {
        std::memcpy(out + (2 * at), &kPairs[as_octets(bytes)[at]], 2);
    }
}

std::string to_hex(ByteView bytes) {
    std::string hex(bytes.size() * 2, '0');
    write_hex(bytes, hex.data());
    return hex;
}

Result<Bytes> from_hex(std::string_view hex) {
    if (hex.size() % 2 != 0) {
        return fail(Code::kBadHex, "odd number of hexadecimal characters");
    }
    Bytes bytes;
    bytes.reserve(hex.size() / 2);
    for (std::size_t i = 0; i < hex.size(); i += 2) {
        const int high = nibble(hex[i]);
        const int low = nibble(hex[i + 1]);
        if (high < 0 || low < 0) {
            return fail(Code::kBadHex, "only 0-9 and a-f are accepted");
        }
        bytes.push_back(static_cast<char>(high * 16 + low));
    }
    return bytes;
}

}  // namespace sanquan
