// A device's address, taken apart; included by the .cc files of this folder only.
#pragma once

#include <chrono>
#include <memory>
#include <string>
#include <string_view>

#include "ledger/base/result.h"
#include "ledger/crypto/signature.h"

struct p11_kit_uri;

namespace sanquan {

struct DeviceAddress {
    std::string text;                  // as written; it holds no PIN
    std::shared_ptr<p11_kit_uri> uri;  // only read; of a program's address, just the query
    std::string program;               // empty for a token
    std::string key_name;              // that the program is given
    std::string pin_file;
    std::chrono::milliseconds timeout{10'000};
};

// kKeyAddressInvalid, in words that repeat nothing of `text`.
Result<DeviceAddress> parse_device_address(std::string_view text,
                                           const std::string& passphrase_file);

// "ALGORITHM HEX", as address files and programs give a public key; kKeyInvalid, kBadHex.
Result<PublicKey> parse_device_key(std::string_view line);

}  // namespace sanquan
