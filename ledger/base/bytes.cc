#include "ledger/base/bytes.h"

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

std::string to_hex(ByteView bytes) {
    static constexpr std::string_view kDigits = "0123456789abcdef";
    std::string hex(bytes.size() * 2, '0');
    char* next = hex.data();
    for (const char c : bytes) {
        const auto octet = static_cast<std::uint8_t>(c);
        *next++ = kDigits[octet >> 4U];
        *next++ = kDigits[octet & 15U];
    }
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
