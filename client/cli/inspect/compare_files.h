// `sanquan inspect THEIRS --against MINE`. The main thread.
#pragma once

#include <string>

#include "client/cli/shell/command.h"

namespace sanquan::cli {

// Writes the result with both fingerprints to the new file `evidence`, unless that is empty.
Status compare_files(const Context& context, const std::string& theirs, const std::string& mine,
                     const std::string& evidence);

}  // namespace sanquan::cli
