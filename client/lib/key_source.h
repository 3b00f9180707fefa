// Where a new key comes from, and how a folder keeps it (docs/operate/devices.md).
//
// A key in a device is kept as an address file under the name that its key file would have, so whoever opens keys with
// open_key() need not know the difference. Stateless; any thread.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>

#include "ledger/base/result.h"
#include "ledger/crypto/signing_key.h"
#include "ledger/model/chain.h"

namespace sanquan::client {

struct KeySource {
    KeyAlgorithm algorithm = KeyAlgorithm::kEd25519;  // of a key that is generated
    std::string device = {};         // the token or program that generates it; empty: this program
    std::string address = {};        // of a key that a device holds already; then none is generated
    Suite suite = Suite::kStandard;  // which the key must fit
};

// Writes no file. In a device, the new key's name is `name` and a random suffix. kNotInSuite, and the codes of
// ledger/crypto/key_address.h.
Result<SigningKey> obtain_key(const KeySource& source, std::string_view name);

// Writes the encrypted key, or its address if it is in a device. Makes the passphrase file if there is none, and never
// overwrites (kIo).
Status keep_key(const std::filesystem::path& file, const SigningKey& key,
                const std::filesystem::path& passphrase_file);

// Empty for a key in memory.
std::string device_address(const SigningKey& key);

}  // namespace sanquan::client
