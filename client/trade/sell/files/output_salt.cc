#include "client/trade/sell/files/output_salt.h"

#include <system_error>
#include <vector>

#include "client/support/file_digest.h"
#include "client/support/open_file.h"
#include "client/support/read_file.h"
#include "client/support/write_file.h"
#include "ledger/crypto/digest.h"
#include "ledger/crypto/random.h"

namespace sanquan::trade {
namespace {

std::filesystem::path output_salts_folder(const std::filesystem::path& folder,
                                          const std::string& asset) {
    return folder / "desensitised" / asset;
}

// SECURITY: names stay readable in an encrypted backup, so they must not tell the unsalted fingerprint.
std::string output_salt_name(const Bytes& salt, const std::string& plain) {
    return hash(HashAlgorithm::kSha256, {salt, plain}).hex();
}

std::vector<std::filesystem::path> paths_in_folder(const std::filesystem::path& folder) {
    std::vector<std::filesystem::path> paths;
    std::error_code failed;
    for (std::filesystem::directory_iterator entry(folder, failed);
         !failed && entry != std::filesystem::directory_iterator(); entry.increment(failed)) {
        paths.push_back(entry->path());
    }
    return paths;
}

}  // namespace

Result<Bytes> keep_output_salt(const std::filesystem::path& folder, const std::string& asset,
                               const std::string& plain) {
    Bytes salt = load_output_salt(folder, asset, plain);
    if (salt.empty()) {
        salt = random_bytes(kDigestBytes);
        const std::filesystem::path salts = output_salts_folder(folder, asset);
        SANQUAN_TRY(make_private_folder(salts));
        SANQUAN_TRY(write_file(salts / output_salt_name(salt, plain), to_hex(salt), true));
    }
    return salt;
}

Bytes load_output_salt(const std::filesystem::path& folder, const std::string& asset,
                       const std::string& plain) {
    for (const auto& service : paths_in_folder(folder.parent_path())) {
        for (const auto& file : paths_in_folder(output_salts_folder(service, asset))) {
            const auto salt = parse_salt(read_whole_file(file, 2 * kDigestBytes).value_or(Bytes()));
            if (salt && file.filename() == output_salt_name(*salt, plain)) {
                return *salt;
            }
        }
    }
    return {};
}

}  // namespace sanquan::trade
