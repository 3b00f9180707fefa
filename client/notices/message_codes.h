// The HMAC that signs webhooks and derives the portal's reading keys. Any thread.
#pragma once

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <array>
#include <cstdint>

#include "ledger/base/bytes.h"

namespace sanquan::notices {

// RFC 2104.
inline Bytes keyed_sha256(ByteView secret, ByteView message) {
    std::array<std::uint8_t, EVP_MAX_MD_SIZE> mac{};
    unsigned size = 0;
    HMAC(EVP_sha256(), secret.data(), static_cast<int>(secret.size()), as_octets(message),
         message.size(), mac.data(), &size);
    return Bytes(as_view(mac.data(), size));
}

}  // namespace sanquan::notices
