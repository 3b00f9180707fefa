// Small files that only their owner may read; included by the .cc files of this folder only.
#pragma once

#include <string>

#include "ledger/base/result.h"
#include "ledger/crypto/secret.h"

namespace sanquan {

// kIo, kKeyFileMode, kTooLong.
Result<SecretBytes> read_owner_only(const std::string& path);
// Syncs the file and its folder; never overwrites (kIo).
Status create_owner_only(const std::string& path, ByteView content);

}  // namespace sanquan
