// Gets searchable text out of bytes without parsing their format. Each source refers to its argument. Any thread.
#pragma once

#include <string>
#include <string_view>

#include "client/inspect/rows/byte_window.h"

namespace sanquan::inspect {

// The next piece, which ends between two values if it can. It is empty at the end, and lives until the next peek.
std::string_view take_passage(ByteWindow& window);
// Leaves out the tags of formatting, which word processors put even into the middle of a number.
PieceSource with_joined_runs(ByteWindow& markup);
// One line for each stretch of ASCII characters, also in UTF-16, as the program `strings` gives them.
PieceSource strings_in_binary(ByteWindow& bytes);
// What an HTML page holds outside the text of its cells.
std::string outside_html_cells(std::string_view page);

}  // namespace sanquan::inspect
