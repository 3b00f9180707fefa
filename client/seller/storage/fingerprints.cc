// grammar: FOLDER/fingerprints/HEX(digest(salt in hexadecimal LF location)) = VERSION LF FINGERPRINT LF [FIRST LF]
// FIRST is what the same version gave before it was damaged. The note's time is that of the last reading.
#include "client/seller/storage/fingerprints.h"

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
// An object that its seller has mended in the store has its old ETag again.
constexpr std::chrono::hours kDamagedObjectPause{6};

std::filesystem::path fingerprint_note(const std::filesystem::path& folder, HashAlgorithm algorithm,
                                       const SourceFacts& facts, ByteView salt) {
    return folder / "fingerprints" / hash(algorithm, {to_hex(salt), "\n", facts.location}).hex();
}

struct FingerprintNote {
    std::string fingerprint;  // empty unless the note is about this version
    std::string first;
};

FingerprintNote load_fingerprint_note(const std::filesystem::path& file, const SourceFacts& facts) {
    std::ifstream lines(file);
    std::string version;
    FingerprintNote note;
    std::getline(lines, version);
    std::getline(lines, note.fingerprint);
    std::getline(lines, note.first);
    const bool is_whole = note.fingerprint.size() == 2 * kDigestBytes && from_hex(note.fingerprint);
    return is_whole && version == facts.version ? note : FingerprintNote();
}

bool is_note_within(const std::filesystem::path& file, std::chrono::milliseconds age) {
    std::error_code error;
    const auto written = std::filesystem::last_write_time(file, error);
    return !error &&
           std::chrono::abs(std::filesystem::file_time_type::clock::now() - written) < age;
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
    const auto file = fingerprint_note(folder, algorithm, facts, salt);
    const FingerprintNote note = load_fingerprint_note(file, facts);
    const bool may_be_mended =
        facts.is_remote && !note.first.empty() && !is_note_within(file, kDamagedObjectPause);
    return note.fingerprint.empty() || may_be_mended ? std::nullopt
                                                     : std::optional(note.fingerprint);
}

bool is_known_to_differ(const std::filesystem::path& folder, HashAlgorithm algorithm,
                        const SourceFacts& facts, ByteView salt, const std::string& fingerprint) {
    const auto note =
        load_fingerprint_note(fingerprint_note(folder, algorithm, facts, salt), facts);
    return !note.fingerprint.empty() && note.fingerprint != fingerprint;
}

bool was_hashed_within(const std::filesystem::path& folder, HashAlgorithm algorithm,
                       const SourceFacts& facts, ByteView salt, std::chrono::milliseconds age) {
    return load_known_fingerprint(folder, algorithm, facts, salt) &&
           is_note_within(fingerprint_note(folder, algorithm, facts, salt), age);
}

void remember_fingerprint(const std::filesystem::path& folder, HashAlgorithm algorithm,
                          const SourceFacts& facts, ByteView salt, const std::string& fingerprint) {
    // A note that is lost or cut short only costs the time to hash the file again, so it is not synced.
    const auto note = fingerprint_note(folder, algorithm, facts, salt);
    const FingerprintNote old = load_fingerprint_note(note, facts);
    if (std::error_code ignored; old.fingerprint == fingerprint) {
        // Rewriting it would hide it from a request for a moment.
        std::filesystem::last_write_time(note, std::filesystem::file_time_type::clock::now(),
                                         ignored);
    } else if (make_private_folder(folder) && make_private_folder(note.parent_path())) {
        const std::string& first = old.first.empty() ? old.fingerprint : old.first;
        std::ofstream(note) << facts.version + '\n' + fingerprint + '\n'
                            << (first.empty() || first == fingerprint ? "" : first + '\n');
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
