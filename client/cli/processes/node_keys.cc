#include "client/cli/processes/node_keys.h"

#include "client/cli/shell/write_file.h"
#include "client/lib/transaction_builder.h"
#include "ledger/crypto/host_certificate.h"
#include "ledger/crypto/key_store.h"

namespace sanquan::cli {
namespace {

constexpr std::int64_t kCertificateSeconds = 10LL * 365 * 24 * 3600;
constexpr std::int64_t kCertificateBackdateSeconds = 3600;  // clocks differ

Result<SigningKey> create_key(const std::filesystem::path& folder, const std::string& stem,
                              KeyAlgorithm algorithm) {
    SANQUAN_TRY_ASSIGN(const auto passphrase, load_passphrase((folder / "passphrase").string()));
    auto key = SigningKey::generate(algorithm);
    SANQUAN_TRY(save_key((folder / (stem + ".pem")).string(), key, passphrase));
    return key;
}

}  // namespace

Result<SigningKey> create_vote_key(const std::filesystem::path& folder, const std::string& stem) {
    return create_key(folder, stem, KeyAlgorithm::kEd25519);
}

Result<SigningKey> create_tls_key(const std::filesystem::path& folder, const std::string& stem,
                                  const std::string& node, const std::string& host) {
    // P-256 rather than Ed25519: browsers that open the console know no other.
    SANQUAN_TRY_ASSIGN(auto key, create_key(folder, stem, KeyAlgorithm::kEcdsaP256));
    const auto now = static_cast<std::int64_t>(client::now_ms().value / 1'000);
    SANQUAN_TRY_ASSIGN(const Bytes certificate,
                       make_host_certificate(key, node, host, now - kCertificateBackdateSeconds,
                                             now + kCertificateSeconds));
    SANQUAN_TRY(write_file(folder / (stem + ".crt"), certificate, /*owner_only=*/false));
    return key;
}

std::string free_stem(const std::filesystem::path& folder, const std::string& name) {
    std::string stem = name;
    std::error_code ignored;
    for (int number = 2; std::filesystem::exists(folder / (stem + ".pem"), ignored); ++number) {
        stem = name + "-" + std::to_string(number);
    }
    return stem;
}

}  // namespace sanquan::cli
