// The files that a browser hands to `sanquan console`: uploads/FINGERPRINT in the seller's service folder. Any thread.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>

#include "ledger/base/bytes.h"
#include "ledger/base/result.h"
#include "ledger/crypto/digest.h"

namespace sanquan::cli {

struct UploadPiece {
    std::string asset;
    std::string content;  // the whole file's fingerprint, hexadecimal
    std::uint64_t size = 0;
    std::uint64_t offset = 0;
    ByteView bytes;
};

// Pieces come in order, and offset 0 starts anew. The last one has the file checked and listed for `sanquan serve`.
// kBadRequest, kWrongContent, kIo.
Status save_upload_piece(const std::filesystem::path& folder, HashAlgorithm algorithm,
                         const UploadPiece& piece);

}  // namespace sanquan::cli
