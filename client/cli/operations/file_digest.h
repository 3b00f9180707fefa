// The digest behind `--file`, so that nobody copies a digest from the other party. Called by the operation commands.
#pragma once

#include <string>

#include "client/cli/shell/command.h"
#include "ledger/base/bytes.h"
#include "ledger/base/result.h"

namespace sanquan::cli {

// The bytes of --salt; kBadRequest.
Result<Bytes> parse_salt(const std::string& hex);

// The network's hash for files and documents. Commands that also work without a profile then get the standard suite's.
Result<HashAlgorithm> load_content_hash(const Context& context);

// The network's digest of the salt and a file of any size, hexadecimal, with progress on standard error when it takes long; kIo.
Result<std::string> load_file_digest(const Context& context, const std::string& path,
                                     ByteView salt = {});
// The same with a hash of the caller's choice.
Result<std::string> load_file_digest(const Context& context, HashAlgorithm algorithm,
                                     const std::string& path, ByteView salt);

}  // namespace sanquan::cli
