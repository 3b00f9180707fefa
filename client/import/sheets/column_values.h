// Whether the values of a column are of a kind that heading_patterns.tsv names, such as dates or offices.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "client/import/sheets/sheet.h"

namespace sanquan::imports {

// BOUND: the rows whose values are looked at. They are the first ones, so that appended rows change no guess.
constexpr std::size_t kSampledRowsMax = 200;

enum class ValueFit : std::uint8_t { kAgainst, kPossible, kEvident };

// The column's cells in the sampled rows, as simplified_cell. Notes and totals of one cell are skipped.
std::vector<std::string> sample_column(std::span<const SheetRow> rows, std::size_t column);

// kAgainst if most values cannot be of the kind, and kEvident if four in five can hardly be anything else.
ValueFit fit_of_values(const std::vector<std::string>& values, std::string_view kind);

}  // namespace sanquan::imports
