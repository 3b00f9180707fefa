#include "client/support/file_digest.h"

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <vector>

#include "client/support/running_digest.h"
#include "ledger/base/bytes.h"
#include "ledger/base/ids.h"

namespace sanquan::inline support {

// SECURITY: a salt of any length would let the opener move bytes between the salt and the data.
Result<Bytes> parse_salt(const std::string& hex) {
    auto salt = from_hex(hex);
    if (!salt || salt->size() != kDigestBytes) {
        return fail(
            Code::kBadRequest,
            "--salt takes the 64 hexadecimal digits that `sanquan commitment make` printed");
    }
    return salt;
}

Result<HashAlgorithm> load_content_hash(const Session& session) {
    Chain chain;
    std::error_code ignored;
    if (std::filesystem::exists(session.profile_dir / "client.toml", ignored) ||
        std::filesystem::is_regular_file(session.profile_dir, ignored)) {
        SANQUAN_TRY_ASSIGN(chain, session.chain());
    }
    return chain.content_hash();
}

Result<std::string> load_file_digest(const Session& session, const std::string& path,
                                     ByteView salt) {
    SANQUAN_TRY_ASSIGN(const HashAlgorithm algorithm, load_content_hash(session));
    return load_file_digest(session, algorithm, path, salt);
}

Result<std::string> load_file_digest(const Session& session, HashAlgorithm algorithm,
                                     const std::string& path, ByteView salt) {
    constexpr std::streamsize kMebibyte = 1'048'576;
    constexpr std::chrono::seconds kProgressInterval{2};
    RunningDigest hasher(algorithm, salt);
    std::ifstream file(path, std::ios::binary);
    std::vector<char> chunk(kMebibyte);
    auto reported = std::chrono::steady_clock::now();
    for (std::uint64_t chunks = 0; file.good(); ++chunks) {
        file.read(chunk.data(), kMebibyte);
        hasher.add({chunk.data(), static_cast<std::size_t>(file.gcount())});
        if (const auto now = std::chrono::steady_clock::now();
            now - reported >= kProgressInterval) {
            session.warn(
                session.say("Hashing the file: {0} MiB", "正在计算文件摘要：{0} MiB", chunks));
            reported = now;
        }
    }
    if (!file.eof() || file.bad()) {
        return fail(Code::kIo,
                    "cannot read '" + path + "'; give --file the path of one readable file");
    }
    return hasher.digest().hex();
}

}  // namespace sanquan::inline support
