// grammar: FOLDER/fingerprints/HEX(digest(salt in hexadecimal LF location)) = VERSION LF FINGERPRINT LF
#include "client/seller/fingerprints.h"

#include <fmt/core.h>

#include <algorithm>
#include <fstream>

#include "client/support/open_file.h"
#include "client/support/progress.h"
#include "client/support/running_digest.h"
#include "ledger/crypto/digest.h"

namespace sanquan::seller {
namespace {

constexpr std::uint64_t kHashedPieceBytes = 256U << 10U;

std::filesystem::path fingerprint_note(const std::filesystem::path& folder, HashAlgorithm algorithm,
                                       const SourceFacts& facts, ByteView salt) {
    return folder / "fingerprints" / hash(algorithm, {to_hex(salt), "\n", facts.location}).hex();
}

}  // namespace

Result<std::string> hash_source(HashAlgorithm algorithm, Source& source, ByteView salt,
                                const std::function<bool(std::uint64_t)>& go_on) {
    RunningDigest hasher(algorithm, salt);
    const std::uint64_t size = source.facts().size;
    SANQUAN_TRY(source.start(0, size));
    std::string piece(std::min(size, kHashedPieceBytes), '\0');
    for (std::uint64_t done = 0; done < size;) {
        if (!go_on(done)) {
            return fail(Code::kFileNotReady, "the service is stopping");
        }
        SANQUAN_TRY_ASSIGN(const std::size_t count, source.read(piece));
        hasher.add({piece.data(), count});
        done += count;
    }
    return hasher.digest().hex();
}

Result<std::unique_ptr<Source>> open_source(const ServedFiles& list, const ServedFile& file) {
    const auto store = list.stores.find(file.store);
    return file.store.empty() || store == list.stores.end()
               ? open_local_source(file.path)
               : open_s3_source(store->second, file.object);
}

std::optional<std::string> load_known_fingerprint(const std::filesystem::path& folder,
                                                  HashAlgorithm algorithm, const SourceFacts& facts,
                                                  ByteView salt) {
    std::ifstream note(fingerprint_note(folder, algorithm, facts, salt));
    std::string version;
    std::string fingerprint;
    std::getline(note, version);
    std::getline(note, fingerprint);
    const bool is_whole = fingerprint.size() == 2 * kDigestBytes && from_hex(fingerprint);
    return is_whole && version == facts.version ? std::optional(fingerprint) : std::nullopt;
}

void remember_fingerprint(const std::filesystem::path& folder, HashAlgorithm algorithm,
                          const SourceFacts& facts, ByteView salt, const std::string& fingerprint) {
    // A note that is lost or cut short only costs the time to hash the file again, so it is not synced.
    const auto note = fingerprint_note(folder, algorithm, facts, salt);
    if (make_private_folder(folder) && make_private_folder(note.parent_path())) {
        std::ofstream(note) << facts.version + '\n' + fingerprint + '\n';
    }
}

void forget_fingerprint(const std::filesystem::path& folder, HashAlgorithm algorithm,
                        const SourceFacts& facts, ByteView salt) {
    std::error_code ignored;
    std::filesystem::remove(fingerprint_note(folder, algorithm, facts, salt), ignored);
}

Result<std::string> load_fingerprint(const std::filesystem::path& folder, HashAlgorithm algorithm,
                                     Source& source, ByteView salt,
                                     const std::function<bool(std::uint64_t)>& go_on) {
    if (auto known = load_known_fingerprint(folder, algorithm, source.facts(), salt)) {
        return *std::move(known);
    }
    SANQUAN_TRY_ASSIGN(auto fingerprint, hash_source(algorithm, source, salt, go_on));
    remember_fingerprint(folder, algorithm, source.facts(), salt, fingerprint);
    return fingerprint;
}

Result<std::string> load_source_fingerprint(const Session& session,
                                            const std::filesystem::path& folder, Source& source,
                                            ByteView salt) {
    SANQUAN_TRY_ASSIGN(const Chain chain, session.chain());
    Progress progress(session, session.say("Hashing the file", "正在计算文件指纹"));
    source.persist_while([&] {
        progress.update(session.say("asking the store again", "正在重试访问存储"));
        return true;
    });
    auto fingerprint =
        load_fingerprint(folder, chain.content_hash(), source, salt, [&](std::uint64_t done) {
            progress.update(fmt::format("{} / {} MiB", done >> 20U, source.facts().size >> 20U));
            return true;
        });
    source.persist_while({});
    return fingerprint;
}

Result<std::string> load_file_fingerprint(const Session& session,
                                          const std::filesystem::path& folder,
                                          const std::filesystem::path& file, ByteView salt) {
    const auto source = open_local_source(file);
    auto fingerprint = source ? load_source_fingerprint(session, folder, **source, salt)
                              : tl::unexpected(source.error());
    if (!fingerprint) {
        return fail(Code::kIo, file.string() + ": " + fingerprint.error().context);
    }
    return fingerprint;
}

}  // namespace sanquan::seller
