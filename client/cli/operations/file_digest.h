// The digest behind `--file`, so that nobody copies a digest from the other party. Called by the operation commands.
#pragma once

#include <string>

#include "ledger/base/result.h"

namespace sanquan::cli {

// SHA-256 of a file of any size, hexadecimal, with progress on standard error when it takes long; kIo.
Result<std::string> load_file_digest(const std::string& path, const std::string& progress_label);

}  // namespace sanquan::cli
