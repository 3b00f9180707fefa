#include "node/base/node_key.h"

#include <string>

#include "ledger/crypto/digest.h"
#include "ledger/crypto/key_address.h"
#include "node/base/log.h"

namespace sanquan::node {
namespace {

constexpr std::size_t kNoteNameDigits = 16;

// The note is an address file.
void note_device_key(const std::filesystem::path& note, const SigningKey& key) {
    const std::filesystem::path draft = note.string() + ".new";
    std::error_code error;
    std::filesystem::remove(draft, error);
    const Status saved = save_key_address(draft.string(), key);
    if (saved) {
        std::filesystem::rename(draft, note, error);
    }
    if (!saved || error) {
        log(LogLevel::kWarn, "device_key_not_noted",
            {{"why", saved ? error.message() : to_string(saved.error())},
             {"action", "keep the device connected at the next start"}});
    }
}

}  // namespace

Result<SigningKey> open_node_key(const NodeConfig& config, const std::filesystem::path& address) {
    const std::string passphrase_file = config.keys.passphrase_file.string();
    auto key = open_key(address.string(), passphrase_file);
    std::error_code ignored;
    if (!is_device_address(address.string()) ||
        !std::filesystem::is_directory(config.data_dir, ignored)) {
        return key;
    }
    const std::filesystem::path note =
        config.data_dir /
        ("device-" +
         hash(HashAlgorithm::kSha256, {address.string()}).hex().substr(0, kNoteNameDigits));
    const bool has_note = std::filesystem::exists(note, ignored);
    auto noted = has_note ? open_key(note.string(), passphrase_file) : fail(Code::kNotFound);
    if (!key) {
        return noted ? std::move(noted) : std::move(key);
    }
    if (!noted || noted->public_key() != key->public_key()) {
        note_device_key(note, *key);
    }
    return key;
}

Result<TlsKey> node_tls_key(const SigningKey& key) {
    return tls_key_of(key, [](const Error& error) {
        log(LogLevel::kError, "tls_device_failed",
            {{"why", to_string(error)},
             {"action", "no new connection is made until it signs again"}});
    });
}

Result<TlsKey> open_tls_key(const NodeConfig& config, const std::filesystem::path& address) {
    SANQUAN_TRY_ASSIGN(const SigningKey key, open_node_key(config, address));
    return node_tls_key(key);
}

}  // namespace sanquan::node
