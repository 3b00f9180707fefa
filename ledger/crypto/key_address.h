// Opens a key by its address, wherever it is kept (docs/operate/devices.md).
//
// grammar: address = path | "pkcs11:" … (RFC 7512) | "program:" path "?key=" name
//
// A path names an encrypted key (key_store.h) or an address file, which names a key in a device. A device's PIN is the
// first line of the address's `pin-source`, or else of `passphrase_file`. No message repeats a PIN.
#pragma once

#include <string>
#include <string_view>

#include "ledger/base/result.h"
#include "ledger/crypto/signing_key.h"

namespace sanquan {

// Whether `address` is anything but a path.
bool is_device_address(std::string_view address);

// Checks the spelling of a device's address, without asking the device; kKeyAddressInvalid. Show an address only
// after it has passed, since a refused one may hold a PIN.
Status check_key_address(std::string_view address);

// An address file opens without its device, which is first asked for the first signature. What load_passphrase() and
// load_key() refuse, kKeyAddressInvalid, and the codes of key_device.h.
Result<SigningKey> open_key(const std::string& address, const std::string& passphrase_file);

// Has the device generate a key that cannot be read out. As open_key(), and kDeviceKeyExists, kDeviceUnsupported.
Result<SigningKey> create_device_key(const std::string& address, const std::string& passphrase_file,
                                     KeyAlgorithm algorithm);

// The address of the key `name` in the device at `address`. A name that the address already has becomes a prefix:
// `object=bank-` and `vote` give `object=bank-vote`. kKeyAddressInvalid.
Result<std::string> with_key_name(std::string_view address, std::string_view name);

// Writes the address file of `key`, which is in a device, with mode 0600; never overwrites (kIo).
Status save_key_address(const std::string& path, const SigningKey& key);

}  // namespace sanquan
