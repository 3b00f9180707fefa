#include "ledger/crypto/key_address.h"

#include <utility>

#include "ledger/base/assert.h"
#include "ledger/crypto/device_address.h"
#include "ledger/crypto/key_device.h"
#include "ledger/crypto/key_store.h"
#include "ledger/crypto/secret_file.h"

namespace sanquan {
namespace {

Result<SigningKey> ask_device_for_key(const std::string& address,
                                      const std::string& passphrase_file,
                                      std::optional<KeyAlgorithm> create) {
    SANQUAN_TRY_ASSIGN(DeviceAddress parsed, parse_device_address(address, passphrase_file));
    SANQUAN_TRY_ASSIGN(auto device, KeyDevice::open(std::move(parsed), create));
    return SigningKey::in_device(std::move(device));
}

// grammar: address file = address "\n" [ algorithm " " hex of the public key "\n" ]
Result<SigningKey> follow_address_file(std::string_view content,
                                       const std::string& passphrase_file) {
    const std::string address(content.substr(0, content.find('\n')));
    const std::string_view rest = content.substr(std::min(address.size() + 1, content.size()));
    if (rest.empty()) {
        return ask_device_for_key(address, passphrase_file, std::nullopt);
    }
    SANQUAN_TRY_ASSIGN(DeviceAddress parsed, parse_device_address(address, passphrase_file));
    auto key = parse_device_key(rest.substr(0, rest.find('\n')));
    if (!key) {
        return fail(Code::kKeyInvalid, "the second line must be an algorithm and a public key");
    }
    return SigningKey::in_device(std::make_shared<KeyDevice>(std::move(parsed), std::move(*key)));
}

}  // namespace

Result<SigningKey> open_key(const std::string& address, const std::string& passphrase_file) {
    if (is_device_address(address)) {
        return ask_device_for_key(address, passphrase_file, std::nullopt);
    }
    const auto content = read_owner_only(address);
    if (!content || !is_device_address(content->view())) {
        SANQUAN_TRY_ASSIGN(const SecretBytes passphrase, load_passphrase(passphrase_file));
        return load_key(address, passphrase);
    }
    auto key = follow_address_file(content->view(), passphrase_file);
    if (!key) {
        return fail(key.error().code, address + ": " + key.error().context);
    }
    return key;
}

Result<SigningKey> create_device_key(const std::string& address, const std::string& passphrase_file,
                                     KeyAlgorithm algorithm) {
    return ask_device_for_key(address, passphrase_file, algorithm);
}

Status save_key_address(const std::string& path, const SigningKey& key) {
    SANQUAN_ASSERT(key.device() != nullptr);
    const PublicKey& public_key = key.public_key();
    return create_owner_only(path, key.device()->address() + "\n" +
                                       std::string(name(public_key.algorithm)) + " " +
                                       to_hex(public_key.bytes) + "\n");
}

}  // namespace sanquan
