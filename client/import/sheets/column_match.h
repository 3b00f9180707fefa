// Gives each field its column: by the user's choice, by a listed heading, or by a guess from the heading's parts and the values.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "client/import/sheets/columns.h"

namespace sanquan::imports {

// BOUND: later columns are never given a field.
constexpr std::size_t kMatchedColumnsMax = 1'000;

// Fills in what `table` says about columns, from its header and its first rows. Without rows, headings alone decide.
// Returns the fields that several columns fit equally well, unless `rules` settles such ties.
std::vector<std::string> match_columns(SheetTable& table, const std::vector<SheetField>& fields,
                                       TableRules rules);

}  // namespace sanquan::imports
