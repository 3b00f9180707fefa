// The digest behind `--file`, so that nobody copies a digest from the other party.
#pragma once

#include <string>

#include "client/support/session.h"
#include "ledger/base/bytes.h"
#include "ledger/base/result.h"

namespace sanquan::inline support {

// The bytes of --salt; kBadRequest.
Result<Bytes> parse_salt(const std::string& hex);

// The network's hash for files and documents. Commands that also work without a profile then get the standard suite's.
Result<HashAlgorithm> load_content_hash(const Session& session);

// The network's digest of the salt and a file of any size, hexadecimal, with progress when it takes long; kIo.
Result<std::string> load_file_digest(const Session& session, const std::string& path,
                                     ByteView salt = {});
// The same with a hash of the caller's choice.
Result<std::string> load_file_digest(const Session& session, HashAlgorithm algorithm,
                                     const std::string& path, ByteView salt);

}  // namespace sanquan::inline support
