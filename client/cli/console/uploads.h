// The files that a browser hands to `sanquan console`. Any thread.
//
// A file becomes uploads/FINGERPRINT in the seller's service folder. An edition joins the service's kept editions.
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
    bool is_edition = false;
};

// Pieces come in order, and offset 0 starts anew. The last one has the file checked and handed to `sanquan serve`.
// kBadRequest, kWrongContent, kIo.
Status save_upload_piece(const std::filesystem::path& folder, HashAlgorithm algorithm,
                         const UploadPiece& piece);

}  // namespace sanquan::cli
