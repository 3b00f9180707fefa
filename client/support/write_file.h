// Files that commands write: new ones, and ones that are replaced as a whole.
#pragma once

#include <filesystem>
#include <string>

#include "ledger/base/result.h"

namespace sanquan::inline support {

// Writes a new file of the given mode; kIo (it exists, disk full).
Status write_file(const std::filesystem::path& file, const std::string& content, bool owner_only,
                  bool executable = false);

// Writes a file that everybody may read, or replaces one, which stays as it is when that fails; kIo.
Status replace_file(const std::filesystem::path& file, const std::string& content);

}  // namespace sanquan::inline support
