// Small files that only their owner may read.
#pragma once

#include <string>

#include "ledger/base/result.h"
#include "ledger/crypto/secret.h"

namespace sanquan {

// kIo, kKeyFileMode, kTooLong.
Result<SecretBytes> read_owner_only(const std::string& path);
// Syncs the file and its folder; never overwrites (kIo).
Status create_owner_only(const std::string& path, ByteView content);

// Editors on Windows may put this mark before a text.
inline ByteView without_byte_order_mark(ByteView text) {
    return text.substr(text.starts_with("\xEF\xBB\xBF") ? 3 : 0);
}

}  // namespace sanquan
