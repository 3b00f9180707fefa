#include "client/lib/key_source.h"

#include <system_error>

#include "ledger/crypto/key_address.h"
#include "ledger/crypto/key_device.h"
#include "ledger/crypto/key_store.h"
#include "ledger/crypto/random.h"
#include "ledger/model/suite.h"

namespace sanquan::client {
namespace {

// A command that is repeated, or a key that is replaced, must not meet the name of an earlier key.
constexpr std::size_t kKeyNameSuffixBytes = 4;

Status check_device_address(const std::string& address) {
    if (!is_device_address(address)) {
        return fail(Code::kKeyAddressInvalid, "a device's address begins with pkcs11: or program:");
    }
    SANQUAN_TRY(check_key_address(address));
    // SECURITY: the folder's random passphrase would be tried as the PIN, and a few wrong ones lock a token.
    if (address.starts_with("pkcs11:") && address.find("pin-source=") == std::string::npos) {
        return fail(Code::kKeyAddressInvalid,
                    "name the file that holds the PIN, as in pkcs11:token=NAME?pin-source=/FILE");
    }
    return {};
}

Status check_fits_suite(KeyAlgorithm algorithm, Suite suite) {
    if (suite == Suite::kStandard || algorithm == key_algorithm(suite)) {
        return {};
    }
    return fail(Code::kNotInSuite, std::string(name(algorithm)) + "; use an SM2 key");
}

Result<SigningKey> existing_device_key(const KeySource& source) {
    SANQUAN_TRY(check_device_address(source.address));
    SANQUAN_TRY_ASSIGN(auto key, open_key(source.address, /*passphrase_file=*/""));
    SANQUAN_TRY(check_fits_suite(key.public_key().algorithm, source.suite));
    // A public key may be readable although its private half is missing or locked.
    SANQUAN_TRY(key.device()->check());
    return key;
}

}  // namespace

Result<SigningKey> obtain_key(const KeySource& source, std::string_view name) {
    if (!source.address.empty()) {
        return existing_device_key(source);
    }
    SANQUAN_TRY(check_fits_suite(source.algorithm, source.suite));
    if (source.device.empty()) {
        return SigningKey::generate(source.algorithm);
    }
    SANQUAN_TRY(is_device_address(source.device) ? Status() : check_device_address(source.device));
    const std::string unique = std::string(name) + "-" + to_hex(random_bytes(kKeyNameSuffixBytes));
    SANQUAN_TRY_ASSIGN(const std::string address, with_key_name(source.device, unique));
    SANQUAN_TRY(check_device_address(address));
    return create_device_key(address, /*passphrase_file=*/"", source.algorithm);
}

Status keep_key(const std::filesystem::path& file, const SigningKey& key,
                const std::filesystem::path& passphrase_file) {
    if (std::error_code ignored; !std::filesystem::exists(passphrase_file, ignored)) {
        SANQUAN_TRY(create_passphrase_file(passphrase_file.string()));
    }
    if (key.device()) {
        return save_key_address(file.string(), key);
    }
    SANQUAN_TRY_ASSIGN(const auto passphrase, load_passphrase(passphrase_file.string()));
    return save_key(file.string(), key, passphrase);
}

std::string device_address(const SigningKey& key) {
    return key.device() ? key.device()->address() : std::string();
}

}  // namespace sanquan::client
