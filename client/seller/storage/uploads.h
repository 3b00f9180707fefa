// A file that arrives in pieces, at a host or from the browser of `sanquan console`. Any thread.
//
// grammar: FOLDER/uploads/ASSET.FINGERPRINT.SIZE   the bytes that have come; their number is all that a restart needs
//          FOLDER/uploads/FINGERPRINT              a whole file that was sold in a local console
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <string>
#include <string_view>

#include "ledger/base/bytes.h"
#include "ledger/base/result.h"
#include "ledger/crypto/digest.h"

namespace sanquan::seller {

constexpr std::string_view kUploadsPath = "/v1/uploads/";
constexpr std::string_view kUploadsFolder = "uploads";
constexpr std::size_t kUploadPieceBytesMax = 4U << 20U;

struct UploadPiece {
    std::string asset;
    std::string content;  // the whole file's fingerprint, hexadecimal
    std::uint64_t size = 0;
    std::uint64_t offset = 0;
    ByteView bytes;
    bool is_edition = false;
    Bytes salt = {};
};

// Where the piece's file grows. kBadRequest.
Result<std::filesystem::path> upload_part(const std::filesystem::path& folder,
                                          const UploadPiece& piece);

// Writes and syncs the piece if it continues the part, and returns the part's size. One caller at a time. kIo.
Result<std::uint64_t> append_upload(const std::filesystem::path& part, const UploadPiece& piece);

// Hashes the whole part, and deletes it if it has another fingerprint. `go_on` may stop the work. kWrongContent.
Status verify_upload(HashAlgorithm algorithm, const std::filesystem::path& part,
                     const UploadPiece& piece, const std::function<bool(std::uint64_t)>& go_on);

// All of these for the seller's own service. Pieces come in order, and offset 0 starts anew. Several processes may call it.
Status save_upload_piece(const std::filesystem::path& folder, HashAlgorithm algorithm,
                         const UploadPiece& piece);

}  // namespace sanquan::seller
