#include "client/support/base64.h"

#include <openssl/evp.h>

#include <algorithm>

namespace sanquan::inline support {

std::string to_base64(ByteView bytes) {
    std::string text((bytes.size() + 2) / 3 * 4, '\0');
    EVP_EncodeBlock(reinterpret_cast<unsigned char*>(text.data()),
                    reinterpret_cast<const unsigned char*>(bytes.data()),
                    static_cast<int>(bytes.size()));
    return text;
}

Result<Bytes> from_base64(std::string_view text) {
    Bytes bytes(text.size(), '\0');
    const int padding = text.ends_with("==") ? 2 : (text.ends_with('=') ? 1 : 0);
    const int size = EVP_DecodeBlock(reinterpret_cast<unsigned char*>(bytes.data()),
                                     reinterpret_cast<const unsigned char*>(text.data()),
                                     static_cast<int>(text.size()));
    bytes.resize(static_cast<std::size_t>(std::max(size - padding, 0)));
    if (to_base64(bytes) != text) {
        return fail(Code::kBadEncoding);
    }
    return bytes;
}

}  // namespace sanquan::inline support
