#include "node/commands/live_config.h"

#include <openssl/pem.h>
#include <openssl/x509.h>

#include <cstring>
#include <memory>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include "ledger/crypto/x509_chain.h"
#include "node/base/log.h"
#include "node/base/node_key.h"
#include "node/commands/command.h"

namespace sanquan::node {
namespace {

Bytes certificates_of(const NodeConfig& config) {
    const auto content = [](const std::filesystem::path& file) {
        const auto text = read_text(file);
        return text ? *text : Bytes();
    };
    return content(config.keys.tls_certificate) + content(config.client.tls_certificate) +
           content(config.client.client_ca);
}

bool same_limits(const LimitConfig& left, const LimitConfig& right) {
    static_assert(std::has_unique_object_representations_v<LimitConfig>);
    return std::memcmp(&left, &right, sizeof left) == 0;
}

bool certifies(std::string_view certificate_pem, const TlsKey& key) {
    const auto reader = [](std::string_view text) {
        return std::unique_ptr<BIO, decltype(&BIO_free)>(
            BIO_new_mem_buf(text.data(), static_cast<int>(text.size())), &BIO_free);
    };
    const std::unique_ptr<X509, decltype(&X509_free)> certificate(
        PEM_read_bio_X509(reader(certificate_pem).get(), nullptr, nullptr, nullptr), &X509_free);
    return certificate && X509_check_private_key(certificate.get(), key.get()) == 1;
}

Status check_tls_pair(const std::filesystem::path& certificate_file,
                      const std::filesystem::path& key_file, const NodeConfig& config) {
    SANQUAN_TRY_ASSIGN(const auto certificate, read_text(certificate_file));
    SANQUAN_TRY_ASSIGN(const auto key, open_tls_key(config, key_file));
    if (!certifies(certificate, key)) {
        return fail(Code::kKeyInvalid,
                    certificate_file.string() + " is not a certificate for " + key_file.string());
    }
    return {};
}

// Reopening reads these files again, and a mistake found only then would stop the node.
Status check_key_files(const NodeConfig& config) {
    SANQUAN_TRY(check_tls_pair(config.keys.tls_certificate, config.keys.tls_key, config));
    if (config.role == NodeRole::kValidator) {
        SANQUAN_TRY(open_node_key(config, config.keys.vote_key));
    }
    if (config.client.enabled) {
        SANQUAN_TRY(check_tls_pair(config.client.tls_certificate, config.client.tls_key, config));
    }
    if (!config.client.client_ca.empty()) {
        SANQUAN_TRY_ASSIGN(const auto roots, read_text(config.client.client_ca));
        if (const auto split = split_pem_certificates(roots); !split) {
            return fail(Code::kBadConfig, "client_ca: " + split.error().context);
        }
    }
    return {};
}

}  // namespace

LiveConfig::LiveConfig(std::filesystem::path file, NodeConfig config)
    : file_(std::move(file)), config_(std::move(config)), certificates_(certificates_of(config_)) {}

bool LiveConfig::reload() {
    const auto must_reopen = adopt_file();
    if (must_reopen) {
        log(LogLevel::kInfo, "reloaded", {{"reopens", *must_reopen ? "yes" : "no"}});
        return *must_reopen;
    }
    // Log rotation must work while node.toml is wrong.
    const Status reopened = start_log(config_.log.level, config_.log.file);
    log(LogLevel::kError, "reload_refused",
        {{"error", to_string(reopened ? must_reopen.error() : reopened.error())},
         {"action", "the old settings stay in force; correct this and reload again"}});
    return false;
}

Result<bool> LiveConfig::adopt_file() {
    SANQUAN_TRY_ASSIGN(const NodeConfig written, load_config(file_));
    NodeConfig next = config_;
    next.log = written.log;
    next.access_log = written.access_log;
    next.limits = written.limits;
    if (written.client.enabled) {
        next.client.tls_certificate = written.client.tls_certificate;
        next.client.tls_key = written.client.tls_key;
        next.client.client_ca = written.client.client_ca;
    }
    Bytes certificates = certificates_of(next);
    const bool must_reopen =
        certificates != certificates_ || next.client.tls_key != config_.client.tls_key ||
        next.access_log != config_.access_log || !same_limits(next.limits, config_.limits);
    if (must_reopen) {
        SANQUAN_TRY(check_key_files(next));
    }
    SANQUAN_TRY(start_log(next.log.level, next.log.file));
    config_ = std::move(next);
    certificates_ = std::move(certificates);
    return must_reopen;
}

}  // namespace sanquan::node
