// Base64 with padding (RFC 4648, section 4). Any thread.
#pragma once

#include <string>
#include <string_view>

#include "ledger/base/bytes.h"
#include "ledger/base/result.h"

namespace sanquan::inline support {

std::string to_base64(ByteView bytes);

// Takes only what to_base64 writes; kBadEncoding.
Result<Bytes> from_base64(std::string_view text);

}  // namespace sanquan::inline support
