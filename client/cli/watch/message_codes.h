// The HMAC and the encoding that webhooks and mail share. Any thread.
#pragma once

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "ledger/base/bytes.h"

namespace sanquan::cli {

// RFC 2104.
inline Bytes keyed_sha256(ByteView secret, ByteView message) {
    std::array<std::uint8_t, EVP_MAX_MD_SIZE> mac{};
    unsigned size = 0;
    HMAC(EVP_sha256(), secret.data(), static_cast<int>(secret.size()), as_octets(message),
         message.size(), mac.data(), &size);
    return Bytes(as_view(mac.data(), size));
}

// RFC 4648, section 4.
inline std::string padded_base64(ByteView bytes) {
    std::vector<std::uint8_t> text((bytes.size() + 2) / 3 * 4 + 1);
    EVP_EncodeBlock(text.data(), as_octets(bytes), static_cast<int>(bytes.size()));
    return std::string(as_view(text.data(), text.size() - 1));
}

}  // namespace sanquan::cli
