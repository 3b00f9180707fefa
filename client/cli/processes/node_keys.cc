#include "client/cli/processes/node_keys.h"

#include "client/lib/transaction_builder.h"
#include "client/support/write_file.h"
#include "ledger/crypto/host_certificate.h"

namespace sanquan::cli {
namespace {

constexpr std::int64_t kCertificateSeconds = 10LL * 365 * 24 * 3600;
constexpr std::int64_t kCertificateBackdateSeconds = 3600;  // clocks differ

}  // namespace

Result<NodeKey> make_vote_key(const KeyChoice& choice, const std::string& node, Suite suite) {
    SANQUAN_TRY_ASSIGN(auto key, client::obtain_key(choice.for_signing(suite), node + "-vote"));
    return NodeKey{std::move(key), {}};
}

Result<NodeKey> make_tls_key(const KeyChoice& choice, const std::string& node,
                             const std::string& host) {
    SANQUAN_TRY_ASSIGN(auto key, obtain_tls_key(choice, node + "-tls"));
    const auto now = static_cast<std::int64_t>(client::now_ms().value / 1'000);
    SANQUAN_TRY_ASSIGN(Bytes certificate,
                       make_host_certificate(key, node, host, now - kCertificateBackdateSeconds,
                                             now + kCertificateSeconds));
    return NodeKey{std::move(key), std::move(certificate)};
}

Status keep_node_key(const std::filesystem::path& folder, const std::string& stem,
                     const NodeKey& made) {
    SANQUAN_TRY(client::keep_key(folder / (stem + ".pem"), made.key, folder / "passphrase"));
    return made.certificate.empty()
               ? Status()
               : write_file(folder / (stem + ".crt"), made.certificate, /*owner_only=*/false);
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
