#include "client/seller/storage/uploads.h"

#include <fcntl.h>
#include <fmt/core.h>

#include <system_error>

#include "client/seller/storage/fingerprints.h"
#include "client/seller/storage/kept_editions.h"
#include "client/support/open_file.h"

namespace sanquan::seller {
namespace {

namespace fs = std::filesystem;

Result<fs::path> store_own_upload(const fs::path& folder, const fs::path& part,
                                  const UploadPiece& piece) {
    // A series grows for years, so its editions stay out of the list of files.
    if (piece.is_edition) {
        return move_into_editions(folder, {piece.asset, part, piece.salt, piece.content});
    }
    fs::path file = part.parent_path() / piece.content;
    std::error_code error;
    fs::rename(part, file, error);
    if (error) {
        return fail(Code::kIo, error.message());
    }
    sync_folder_of(file);
    SANQUAN_TRY(
        add_served_files(folder, {{.asset = piece.asset, .path = file, .salt = piece.salt}}));
    return file;
}

}  // namespace

Result<fs::path> upload_part(const fs::path& folder, const UploadPiece& piece) {
    if (!names_a_copy(piece.asset, piece.content) || piece.size == 0 || piece.offset > piece.size ||
        piece.bytes.size() > piece.size - piece.offset) {
        return fail(Code::kBadRequest, "give an asset, its content, and a piece within its size");
    }
    return folder / kUploadsFolder /
           fmt::format("{}.{}.{}", piece.asset, piece.content, piece.size);
}

Result<std::uint64_t> append_upload(const fs::path& part, const UploadPiece& piece) {
    std::error_code is_new;
    const std::uint64_t size = fs::file_size(part, is_new);
    const std::uint64_t received = is_new ? 0 : size;
    if (piece.offset != received || piece.bytes.empty()) {
        return received;
    }
    SANQUAN_TRY(make_private_folder(part.parent_path()));
    SANQUAN_TRY(check_room(part.parent_path(), piece.size - received));
    SANQUAN_TRY_ASSIGN(const auto file, OpenFile::open(part, O_WRONLY | O_CREAT));
    SANQUAN_TRY(file.write_at(received, piece.bytes));
    SANQUAN_TRY(file.sync());
    if (is_new) {
        sync_folder_of(part);
    }
    return received + piece.bytes.size();
}

Status verify_upload(HashAlgorithm algorithm, const fs::path& part, const UploadPiece& piece,
                     const std::function<bool(std::uint64_t)>& go_on) {
    SANQUAN_TRY_ASSIGN(const auto source, open_local_source(part));
    SANQUAN_TRY_ASSIGN(const auto found, hash_source(algorithm, *source, piece.salt, go_on));
    if (found == piece.content) {
        return {};
    }
    std::error_code ignored;
    fs::remove(part, ignored);
    return fail(Code::kWrongContent, "the file has another fingerprint; upload it again");
}

Status save_upload_piece(const fs::path& folder, HashAlgorithm algorithm,
                         const UploadPiece& piece) {
    SANQUAN_TRY_ASSIGN(const auto part, upload_part(folder, piece));
    SANQUAN_TRY(make_private_folder(folder));
    SANQUAN_TRY(make_private_folder(part.parent_path()));
    SANQUAN_TRY_ASSIGN(const auto lock, lock_file(part.parent_path() / "lock", /*wait=*/true));
    if (std::error_code ignored; piece.offset == 0) {
        fs::remove(part, ignored);
    }
    SANQUAN_TRY_ASSIGN(const std::uint64_t received, append_upload(part, piece));
    if (piece.bytes.empty() || received != piece.offset + piece.bytes.size()) {
        return fail(Code::kBadRequest, "this piece does not follow the last one");
    }
    if (received < piece.size) {
        return {};
    }
    SANQUAN_TRY(verify_upload(algorithm, part, piece, [](std::uint64_t) { return true; }));
    SANQUAN_TRY_ASSIGN(const auto file, store_own_upload(folder, part, piece));
    SANQUAN_TRY_ASSIGN(const auto source, open_local_source(file));
    remember_fingerprint(folder, algorithm, source->facts(), piece.salt, piece.content);
    return {};
}

}  // namespace sanquan::seller
