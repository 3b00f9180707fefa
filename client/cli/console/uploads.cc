#include "client/cli/console/uploads.h"

#include <fcntl.h>
#include <unistd.h>

#include <fstream>

#include "client/seller/fingerprints.h"
#include "client/seller/kept_editions.h"
#include "client/seller/samples.h"
#include "client/support/open_file.h"
#include "ledger/base/ids.h"

namespace sanquan::cli {
namespace {

Status append_upload(const std::filesystem::path& part, const UploadPiece& piece) {
    std::error_code error;
    if (piece.offset == 0) {
        std::filesystem::remove(part, error);
        if (std::filesystem::space(part.parent_path(), error).available < piece.size) {
            return fail(Code::kIo, "the disk has no room for the file");
        }
    } else if (std::filesystem::file_size(part, error) != piece.offset) {
        return fail(Code::kBadRequest, "this piece does not follow the last one");
    }
    std::ofstream stream(part, std::ios::binary | std::ios::app);
    stream << piece.bytes << std::flush;
    return stream ? Status() : fail(Code::kIo, "cannot write the file: " + last_system_error());
}

Status check_upload(const std::filesystem::path& folder, HashAlgorithm algorithm,
                    const std::filesystem::path& part, const std::string& content) {
    SANQUAN_TRY_ASSIGN(const auto source, seller::open_local_source(part));
    SANQUAN_TRY_ASSIGN(const auto found,
                       seller::load_fingerprint(folder, algorithm, *source, {},
                                                [](std::uint64_t) { return true; }));
    if (found != content) {
        return fail(Code::kWrongContent, "the file changed while it was read");
    }
    SANQUAN_TRY_ASSIGN(const auto file, OpenFile::open(part, O_RDONLY));
    return ::fsync(file.descriptor()) == 0 ? Status() : fail(Code::kIo, last_system_error());
}

// A series grows for years, so its editions stay out of the list of files.
Status keep_upload(const std::filesystem::path& folder, HashAlgorithm algorithm,
                   const std::filesystem::path& part, const UploadPiece& piece) {
    const auto kept =
        seller::keep_edition(folder, algorithm, {piece.asset, part, {}, piece.content},
                             [](std::uint64_t) { return true; });
    std::error_code ignored;
    std::filesystem::remove(part, ignored);
    if (kept) {
        return {};
    }
    return kept.error().code == Code::kFileChanged
               ? fail(Code::kWrongContent, "the file has another fingerprint")
               : tl::unexpected(kept.error());
}

}  // namespace

Status save_upload_piece(const std::filesystem::path& folder, HashAlgorithm algorithm,
                         const UploadPiece& piece) {
    if (!seller::is_plain_code(piece.asset) ||
        from_hex(piece.content).value_or(Bytes()).size() != kDigestBytes || piece.bytes.empty() ||
        piece.offset > piece.size || piece.bytes.size() > piece.size - piece.offset) {
        return fail(Code::kBadRequest, "give an asset, its content, and a piece within its size");
    }
    const auto uploads = folder / "uploads";
    SANQUAN_TRY(make_private_folder(folder));
    SANQUAN_TRY(make_private_folder(uploads));
    SANQUAN_TRY_ASSIGN(const auto lock, lock_file(uploads / "lock", /*wait=*/true));
    const auto part = uploads / (piece.content + ".part");
    SANQUAN_TRY(append_upload(part, piece));
    if (piece.offset + piece.bytes.size() < piece.size) {
        return {};
    }
    if (piece.is_edition) {
        return keep_upload(folder, algorithm, part, piece);
    }
    std::error_code error;
    if (Status checked = check_upload(folder, algorithm, part, piece.content); !checked) {
        std::filesystem::remove(part, error);
        return checked;
    }
    std::filesystem::rename(part, uploads / piece.content, error);
    return error ? fail(Code::kIo, error.message())
                 : seller::add_served_files(folder, {{piece.asset, uploads / piece.content}});
}

}  // namespace sanquan::cli
