// Standard input, for the commands that take "-" in place of a file.
#pragma once

#include <string>
#include <vector>

#include "client/support/wait_notice.h"
#include "ledger/base/result.h"

namespace sanquan::cli {

// The text of a file, or of standard input for "-"; kIo.
Result<std::string> read_input(const std::string& file);

Wait wait_for_input();
// If one of the files is "-", it blocks until standard input has begun.
void await_input_of(const std::vector<std::string>& files);

}  // namespace sanquan::cli
