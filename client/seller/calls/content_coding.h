// Compressed answers (RFC 9110 section 8.4). Stateless; any thread.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "ledger/base/result.h"

namespace sanquan::seller {

// Whether a value of Accept-Encoding allows the coding. An empty one allows no compression.
bool accepts_coding(std::string_view accepted, std::string_view coding);

// Undoes gzip or deflate. kCallFailed for damaged or cut bytes; kTooLong; kBadAnswer for another coding.
Result<std::string> decompress(std::string_view coding, std::string_view packed,
                               std::size_t bytes_max);

// Applies gzip or deflate. kCallFailed.
Result<std::string> compress_as(std::string_view coding, std::string_view plain);

}  // namespace sanquan::seller
