// The screen of `sanquan trace`, of which `asset provenance` shows the holders. Safe for a terminal.
#pragma once

#include <cstddef>
#include <string>

#include "client/api/answers.h"
#include "client/cli/shell/command.h"

namespace sanquan::cli {

// Whose file it is and which edition, with one paragraph for each asset that has the bytes.
std::string matches_text(const Context& context, const api::ContentMatches& found);

// Each table has at most `rows_max` rows, and says when there are more.
std::string trace_holders_text(const Context& context, const api::Trace& trace,
                               std::size_t rows_max);
std::string trace_text(const Context& context, const api::Trace& trace, std::size_t rows_max);

}  // namespace sanquan::cli
