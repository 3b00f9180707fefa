// The service's own copies of what its seller has published or sold, so that buyers get it after the original has changed.
//
// `sanquan publish`, `sanquan sell` and the service write them, and other programs may too. Any thread, and several processes.
// grammar: FOLDER/editions/ASSET/FINGERPRINT       the bytes; FINGERPRINT is in lower-case hexadecimal
//          FOLDER/editions/ASSET/FINGERPRINT.salt  64 hexadecimal digits LF, if the fingerprint is salted; written first
//          FOLDER/editions/.unfinished/ANY         a copy on its way, which is synced and then renamed
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "client/seller/storage/served_files.h"
#include "client/support/session.h"
#include "ledger/base/bytes.h"
#include "ledger/base/result.h"
#include "ledger/crypto/digest.h"

namespace sanquan::seller {

constexpr std::string_view kEditionsFolder = "editions";

struct FileToKeep {
    std::string asset;
    std::filesystem::path file;
    Bytes salt = {};
    std::string fingerprint = {};  // that the copy must have; empty: whichever it has
};

struct KeptCopy {
    std::filesystem::path path;
    std::string fingerprint;
    std::uint64_t size = 0;
    bool is_new = false;  // false if a good copy was there already
};

// Copies the file into the service's `folder`, hashes the copy, and makes it outlast a power cut. It shares the file's blocks
// where the file system can. `go_on` hears the bytes done so far, and may stop the work.
// kFileChanged if the file changes meanwhile or has another fingerprint; kIo, also for a full disk. A failure leaves nothing behind.
Result<KeptCopy> keep_edition(const std::filesystem::path& folder, HashAlgorithm algorithm,
                              const FileToKeep& wanted,
                              const std::function<bool(std::uint64_t)>& go_on);

// As above for a command, with the network's hash and with progress. An error names the file.
Result<KeptCopy> keep_edition(const Session& session, const std::filesystem::path& folder,
                              const FileToKeep& wanted);

// Renames a file that is synced and has this fingerprint, and returns its new path. kIo.
Result<std::filesystem::path> move_into_editions(const std::filesystem::path& folder,
                                                 const FileToKeep& wanted);

// Whether both are well-formed, and so are safe in a path.
bool names_a_copy(const std::string& asset, const std::string& fingerprint);
// kIo unless the disk of `place` has room for `size` more bytes, and some to spare.
Status check_room(const std::filesystem::path& place, std::uint64_t size);
// Empty if `place` is no folder.
std::vector<std::string> sorted_names_in(const std::filesystem::path& place);

// The copy with its salt, if there is one. Its bytes are not checked.
std::optional<ServedFile> find_kept_edition(const std::filesystem::path& folder,
                                            const std::string& asset,
                                            const std::string& fingerprint);

// The assets that have a folder of copies, and the copies of one of them. Both are sorted.
std::vector<std::string> load_kept_assets(const std::filesystem::path& folder);
std::vector<KeptCopy> load_kept_copies(const std::filesystem::path& folder,
                                       const std::string& asset);

// Deletes the copy and its salt, if they exist. kIo.
Status remove_kept_edition(const std::filesystem::path& folder, const std::string& asset,
                           const std::string& fingerprint);

}  // namespace sanquan::seller
