#include "client/seller/storage/kept_editions.h"

#include <fcntl.h>
#include <fmt/core.h>
#include <linux/fs.h>
#include <sys/ioctl.h>

#include <algorithm>
#include <chrono>
#include <system_error>
#include <utility>
#include <vector>

#include "client/seller/storage/fingerprints.h"
#include "client/seller/storage/samples.h"
#include "client/seller/storage/source.h"
#include "client/support/open_file.h"
#include "client/support/progress.h"
#include "client/support/read_file.h"
#include "client/support/running_digest.h"
#include "client/support/write_file.h"
#include "ledger/crypto/random.h"

namespace sanquan::seller {
namespace {

namespace fs = std::filesystem;
using GoOn = std::function<bool(std::uint64_t)>;

constexpr std::uint64_t kCopiedPieceBytes = 1U << 20U;
// Counts of uses, sealed keys and answers to calls need the disk too.
constexpr std::uint64_t kSpareDiskBytes = 64U << 20U;
// Another program's copy holds no lock, so only its age shows that it was given up.
constexpr std::chrono::minutes kAbandonedAfter{10};
constexpr std::size_t kSaltFileBytesMax = 128;

fs::path salt_file_of(const fs::path& copy) { return copy.string() + ".salt"; }

void remove_abandoned_copies(const fs::path& unfinished) {
    std::error_code error;
    for (fs::directory_iterator entry(unfinished, error), end; !error && entry != end;
         entry.increment(error)) {
        std::error_code ignored;
        const auto file = OpenFile::open(entry->path(), O_RDONLY | O_NONBLOCK);
        if (file && file->lock(/*wait=*/false) &&
            entry->last_write_time(ignored) < fs::file_time_type::clock::now() - kAbandonedAfter) {
            fs::remove(entry->path(), ignored);
        }
    }
}

std::optional<KeptCopy> find_good_copy(const fs::path& folder, HashAlgorithm algorithm,
                                       const FileToKeep& wanted, const GoOn& go_on) {
    const auto kept = find_kept_edition(folder, wanted.asset, wanted.fingerprint);
    if (!kept) {
        return std::nullopt;
    }
    const auto source = open_local_source(kept->path);
    const auto found = source ? load_fingerprint(folder, algorithm, **source, kept->salt, go_on)
                              : tl::unexpected(source.error());
    if (!found || *found != wanted.fingerprint) {
        return std::nullopt;
    }
    return KeptCopy{kept->path, *found, (*source)->facts().size};
}

bool share_blocks(const fs::path& file, const OpenFile& copy) {
    const auto original = OpenFile::open(file, O_RDONLY | O_NONBLOCK);
    return original && ::ioctl(copy.descriptor(), FICLONE, original->descriptor()) == 0;
}

// Hashes the source, and writes it to `copy` unless that is null.
Result<std::string> hash_and_copy(Source& source, RunningDigest hasher, const OpenFile* copy,
                                  const GoOn& go_on) {
    const std::uint64_t size = source.facts().size;
    SANQUAN_TRY(source.start(0, size));
    std::string piece(std::min(size, kCopiedPieceBytes), '\0');
    for (std::uint64_t done = 0; done < size;) {
        if (!go_on(done)) {
            return fail(Code::kFileNotReady, "the service is stopping");
        }
        SANQUAN_TRY_ASSIGN(const std::size_t count, source.read(piece));
        hasher.add({piece.data(), count});
        SANQUAN_TRY(copy != nullptr ? copy->write_at(done, {piece.data(), count}) : Status());
        done += count;
    }
    return hasher.digest().hex();
}

// Returns the fingerprint of what it wrote to `unfinished`.
Result<std::string> write_copy(HashAlgorithm algorithm, const FileToKeep& wanted,
                               const fs::path& unfinished, const GoOn& go_on) {
    SANQUAN_TRY_ASSIGN(auto source, open_local_source(wanted.file));
    SANQUAN_TRY_ASSIGN(const auto copy, OpenFile::open(unfinished, O_RDWR | O_CREAT | O_EXCL));
    SANQUAN_TRY(copy.lock(/*wait=*/true));
    const bool is_shared = share_blocks(wanted.file, copy);
    if (is_shared) {
        SANQUAN_TRY_ASSIGN(source, open_local_source(unfinished));
    } else {
        SANQUAN_TRY(check_room(unfinished, source->facts().size));
    }
    SANQUAN_TRY_ASSIGN(auto fingerprint,
                       hash_and_copy(*source, RunningDigest(algorithm, wanted.salt),
                                     is_shared ? nullptr : &copy, go_on));
    if (!wanted.fingerprint.empty() && fingerprint != wanted.fingerprint) {
        return fail(Code::kFileChanged, "the file has changed since it was hashed");
    }
    SANQUAN_TRY(copy.sync());
    return fingerprint;
}

Result<KeptCopy> put_in_place(const fs::path& folder, HashAlgorithm algorithm,
                              const FileToKeep& wanted, const fs::path& unfinished) {
    const FileToKeep whole{wanted.asset, unfinished, wanted.salt, wanted.fingerprint};
    SANQUAN_TRY_ASSIGN(const auto copy, move_into_editions(folder, whole));
    // The service then sends even a large copy at once.
    SANQUAN_TRY_ASSIGN(const auto source, open_local_source(copy));
    remember_fingerprint(folder, algorithm, source->facts(), wanted.salt, wanted.fingerprint);
    return KeptCopy{copy, wanted.fingerprint, source->facts().size, /*is_new=*/true};
}

Result<KeptCopy> make_copy(const fs::path& folder, HashAlgorithm algorithm, FileToKeep wanted,
                           const fs::path& unfinished, const GoOn& go_on) {
    SANQUAN_TRY_ASSIGN(wanted.fingerprint, write_copy(algorithm, wanted, unfinished, go_on));
    // Replacing a good copy would cut the downloads that read it.
    if (auto present = find_good_copy(folder, algorithm, wanted, go_on)) {
        return *std::move(present);
    }
    return put_in_place(folder, algorithm, wanted, unfinished);
}

}  // namespace

bool names_a_copy(const std::string& asset, const std::string& fingerprint) {
    return is_plain_code(asset) && fingerprint.size() == 2 * kDigestBytes &&
           from_hex(fingerprint).has_value();
}

std::vector<std::string> sorted_names_in(const fs::path& place) {
    std::vector<std::string> names;
    std::error_code error;
    for (fs::directory_iterator entry(place, error), end; !error && entry != end;
         entry.increment(error)) {
        names.push_back(entry->path().filename().string());
    }
    std::ranges::sort(names);
    return names;
}

Status check_room(const fs::path& place, std::uint64_t size) {
    std::error_code error;
    const std::uint64_t available = fs::space(place, error).available;
    if (error || available >= size + std::min(size, kSpareDiskBytes)) {
        return {};
    }
    return fail(Code::kIo,
                fmt::format("the disk of the service's folder has {} bytes free, too few "
                            "for a copy of {} bytes",
                            available, size));
}

Result<fs::path> move_into_editions(const fs::path& folder, const FileToKeep& wanted) {
    fs::path copy = folder / kEditionsFolder / wanted.asset / wanted.fingerprint;
    SANQUAN_TRY(make_private_folder(copy.parent_path()));
    if (!wanted.salt.empty()) {
        SANQUAN_TRY(replace_file(salt_file_of(copy), to_hex(wanted.salt) + '\n'));
    }
    std::error_code error;
    fs::rename(wanted.file, copy, error);
    if (error) {
        return fail(Code::kIo, "cannot name the copy: " + error.message());
    }
    sync_folder_of(copy);
    sync_folder_of(copy.parent_path());
    return copy;
}

Result<KeptCopy> keep_edition(const fs::path& folder, HashAlgorithm algorithm,
                              const FileToKeep& wanted, const GoOn& go_on) {
    if (!is_plain_code(wanted.asset)) {
        return fail(Code::kBadRequest, "a kept copy needs an asset's code");
    }
    if (auto present = find_good_copy(folder, algorithm, wanted, go_on)) {
        return *std::move(present);
    }
    const fs::path place = folder / kEditionsFolder / ".unfinished";
    SANQUAN_TRY(make_private_folder(folder));
    SANQUAN_TRY(make_private_folder(place.parent_path()));
    SANQUAN_TRY(make_private_folder(place));
    remove_abandoned_copies(place);
    const fs::path unfinished = place / to_hex(random_bytes(kDigestBytes / 2));
    auto kept = make_copy(folder, algorithm, wanted, unfinished, go_on);
    std::error_code ignored;
    fs::remove(unfinished, ignored);
    return kept;
}

Result<KeptCopy> keep_edition(const Session& session, const fs::path& folder,
                              const FileToKeep& wanted) {
    SANQUAN_TRY_ASSIGN(const Chain chain, session.chain());
    Progress progress(session, session.say("Keeping a copy of the file", "正在保存文件副本"));
    auto kept = keep_edition(folder, chain.content_hash(), wanted, [&](std::uint64_t done) {
        progress.update(fmt::format("{} MiB", done >> 20U));
        return true;
    });
    if (!kept) {
        return fail(kept.error().code == Code::kFileChanged ? Code::kFileChanged : Code::kIo,
                    session.say("cannot keep a copy of {0} in {1}: {2}",
                                "无法在 {1} 中保存 {0} 的副本：{2}", wanted.file.string(),
                                (folder / kEditionsFolder).string(), kept.error().context));
    }
    return kept;
}

std::optional<ServedFile> find_kept_edition(const fs::path& folder, const std::string& asset,
                                            const std::string& fingerprint) {
    const fs::path copy = folder / kEditionsFolder / asset / fingerprint;
    std::error_code ignored;
    if (!names_a_copy(asset, fingerprint) || !fs::exists(copy, ignored)) {
        return std::nullopt;
    }
    const Bytes salt = read_whole_file(salt_file_of(copy), kSaltFileBytesMax).value_or(Bytes());
    return ServedFile{.asset = asset,
                      .path = copy,
                      .salt = from_hex(salt.substr(0, 2 * kDigestBytes)).value_or(Bytes())};
}

std::vector<std::string> load_kept_assets(const fs::path& folder) {
    auto assets = sorted_names_in(folder / kEditionsFolder);
    std::erase_if(assets, [](const std::string& name) { return !is_plain_code(name); });
    return assets;
}

std::vector<KeptCopy> load_kept_copies(const fs::path& folder, const std::string& asset) {
    const fs::path place = folder / kEditionsFolder / asset;
    std::vector<KeptCopy> copies;
    for (const std::string& name : sorted_names_in(place)) {
        std::error_code error;
        const std::uint64_t size = fs::file_size(place / name, error);
        if (!error && names_a_copy(asset, name)) {
            copies.push_back({place / name, name, size});
        }
    }
    return copies;
}

Status remove_kept_edition(const fs::path& folder, const std::string& asset,
                           const std::string& fingerprint) {
    if (!names_a_copy(asset, fingerprint)) {
        return {};
    }
    const fs::path copy = folder / kEditionsFolder / asset / fingerprint;
    for (const fs::path& file : {copy, salt_file_of(copy)}) {
        std::error_code error;
        fs::remove(file, error);
        if (error) {
            return fail(Code::kIo, "cannot delete " + file.string() + ": " + error.message());
        }
    }
    return {};
}

}  // namespace sanquan::seller
