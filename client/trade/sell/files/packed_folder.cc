#include "client/trade/sell/files/packed_folder.h"

#include <fcntl.h>
#include <zip.h>

#include <algorithm>
#include <array>
#include <string_view>

#include "client/seller/storage/fingerprints.h"
#include "client/support/open_file.h"
#include "client/support/wait_notice.h"
#include "ledger/crypto/digest.h"

namespace sanquan::trade {
namespace {

namespace fs = std::filesystem;

// BOUND: every name stays in memory.
constexpr std::size_t kPackedFilesMax = 100'000;
constexpr std::size_t kPackedNameDigits = 32;
// Noon on 2000-01-01. libzip converts it to local time and back, so it must exist in every time zone.
constexpr zip_uint16_t kPackedDosDate = (20U << 9U) | (1U << 5U) | 1U;
constexpr zip_uint16_t kPackedDosTime = 12U << 11U;
constexpr zip_uint32_t kPackedFileMode = 0100644U << 16U;

constexpr auto kLitterNames = std::to_array<std::string_view>(
    {"thumbs.db", "ehthumbs.db", "desktop.ini", "$recycle.bin", "__macosx", "icon\r"});

Result<std::string> load_contents_digest(const Session& session, const fs::path& service_folder,
                                         const FolderContents& contents) {
    Bytes list;
    for (const std::string& name : contents.files) {
        SANQUAN_TRY_ASSIGN(
            const auto fingerprint,
            seller::load_file_fingerprint(session, service_folder, contents.folder / name));
        list.append(fingerprint).append(name).push_back('\0');
    }
    return hash(HashAlgorithm::kSha256, {list}).hex().substr(0, kPackedNameDigits);
}

bool add_zip_entry(zip_t* archive, const fs::path& folder, const std::string& name) {
    zip_source_t* source = zip_source_file(archive, (folder / name).c_str(), 0, 0);
    if (source == nullptr) {
        return false;
    }
    const zip_int64_t added = zip_file_add(archive, name.c_str(), source, ZIP_FL_ENC_GUESS);
    if (added < 0) {
        zip_source_free(source);
        return false;
    }
    const auto entry = static_cast<zip_uint64_t>(added);
    // Compressed bytes would depend on the machine's zlib.
    return zip_set_file_compression(archive, entry, ZIP_CM_STORE, 0) == 0 &&
           zip_file_set_dostime(archive, entry, kPackedDosTime, kPackedDosDate, 0) == 0 &&
           zip_file_set_external_attributes(archive, entry, 0, ZIP_OPSYS_UNIX, kPackedFileMode) ==
               0;
}

Status write_zip_file(const FolderContents& contents, const fs::path& file) {
    const Wait wait("packing the folder", "正在打包目录");
    zip_t* archive = zip_open(file.c_str(), ZIP_CREATE | ZIP_TRUNCATE, nullptr);
    if (archive == nullptr) {
        return fail(Code::kIo, file.string() + ": " + last_system_error());
    }
    const auto add = [&](const std::string& name) {
        return add_zip_entry(archive, contents.folder, name);
    };
    if (!std::ranges::all_of(contents.files, add) || zip_close(archive) != 0) {
        const std::string reason = zip_strerror(archive);
        zip_discard(archive);
        return fail(Code::kIo, file.string() + ": " + reason);
    }
    SANQUAN_TRY_ASSIGN(const OpenFile written, OpenFile::open(file, O_RDONLY));
    return written.sync();
}

bool lies_in_folder(const fs::path& inner, const fs::path& folder) {
    const auto resolved = [](const fs::path& path) {
        std::error_code unknown;
        return (fs::weakly_canonical(full_folder_path(path), unknown) / "").string();
    };
    return resolved(inner).starts_with(resolved(folder));
}

}  // namespace

bool is_litter(std::string name) {
    for (char& letter : name) {
        if (letter >= 'A' && letter <= 'Z') {
            letter = static_cast<char>(letter - 'A' + 'a');
        }
    }
    return name.starts_with("~$") || name.ends_with('~') ||
           std::ranges::count(kLitterNames, std::string_view(name)) > 0;
}

fs::path full_folder_path(const fs::path& folder) {
    std::error_code unknown;
    return fs::absolute(folder, unknown).lexically_normal() / "";
}

Result<FolderContents> load_folder_contents(const Session& session, const fs::path& folder) {
    FolderContents contents{full_folder_path(folder)};
    std::error_code failed;
    for (fs::recursive_directory_iterator entry(contents.folder, failed);
         !failed && entry != fs::recursive_directory_iterator(); entry.increment(failed)) {
        const std::string last = entry->path().filename().string();
        const std::string name = entry->path().string().substr(contents.folder.native().size());
        // SECURITY: a link or a hidden file could hand buyers something that the seller does not see in the folder.
        const fs::file_status kind = entry->symlink_status(failed);
        if (failed) {
            break;
        }
        if (last.starts_with('.') || is_litter(last) ||
            !(fs::is_regular_file(kind) || fs::is_directory(kind))) {
            entry.disable_recursion_pending();
            contents.left_out.push_back(name);
        } else if (fs::is_regular_file(kind)) {
            contents.files.push_back(name);
        }
        if (contents.files.size() + contents.left_out.size() > kPackedFilesMax) {
            return fail(Code::kBadRequest,
                        session.say("'{0}' has more than {1} files; make an archive, and sell that",
                                    "'{0}' 中的文件超过 {1} 个；请自行打包后出售", folder.string(),
                                    kPackedFilesMax));
        }
    }
    if (failed) {
        return fail(Code::kIo, folder.string() + ": " + failed.message());
    }
    std::ranges::sort(contents.files);
    std::ranges::sort(contents.left_out);
    return contents;
}

Result<fs::path> pack_folder(const Session& session, const fs::path& service_folder,
                             const FolderContents& contents) {
    const std::string shown = contents.folder.string();
    if (contents.files.empty()) {
        return fail(Code::kBadRequest,
                    session.say("'{0}' has no file to sell", "'{0}' 中没有可出售的文件", shown));
    }
    // SECURITY: buyers would get the seller's keys.
    if (lies_in_folder(service_folder, contents.folder)) {
        return fail(Code::kBadRequest,
                    session.say("'{0}' holds your profile; move the data to a folder of its own",
                                "'{0}' 中含有贵方的配置目录；请将数据移至单独的目录", shown));
    }
    SANQUAN_TRY_ASSIGN(const auto digest, load_contents_digest(session, service_folder, contents));
    const fs::path packed = full_folder_path(service_folder) / "packed";
    fs::path file = packed / digest / (contents.folder.parent_path().filename().string() + ".zip");
    SANQUAN_TRY(make_private_folder(file.parent_path()));
    SANQUAN_TRY_ASSIGN(const OpenFile lock, lock_file(packed / "lock", /*wait=*/true));
    std::error_code failed;
    if (fs::exists(file, failed)) {
        return file;
    }
    SANQUAN_TRY(write_zip_file(contents, packed / "part"));
    SANQUAN_TRY_ASSIGN(const auto after, load_contents_digest(session, service_folder, contents));
    if (after != digest) {
        return fail(Code::kIo, session.say("'{0}' changed while it was packed; run this again",
                                           "'{0}' 在打包期间发生了变化；请重新执行", shown));
    }
    fs::rename(packed / "part", file, failed);
    if (failed) {
        return fail(Code::kIo, file.string() + ": " + failed.message());
    }
    sync_folder_of(file);
    return file;
}

}  // namespace sanquan::trade
