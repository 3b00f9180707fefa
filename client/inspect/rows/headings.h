// Tells titles, headings and data apart in the first rows of a table about which nothing is known.
// Headings are published, so a row counts as data unless something shows that it is not.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace sanquan::inspect {

// Trimmed cells, of which the last is not empty.
using HeldRow = std::vector<std::string>;

struct TableTop {
    std::size_t title_rows = 0;
    std::size_t header_rows = 0;
    HeldRow headings;
};

TableTop find_table_top(std::span<const HeldRow> rows);

bool are_headings(const HeldRow& row, std::span<const HeldRow> below);

// Whether they may be published unasked. One word above a column of numbers is too little evidence.
bool are_sure_headings(const HeldRow& row, std::span<const HeldRow> below);

// Whether a cell is a word that often heads a column, such as 姓名 or price.
bool has_usual_heading(const HeldRow& row);

// Whether lines without headings are a document rather than a list.
bool is_prose(std::span<const HeldRow> rows);

// Whether a row at the end of a table that is `width` columns wide is a total or a note.
bool is_table_foot(const HeldRow& row, std::size_t width);

// Whether the text has the shape of an e-mail address, or a number as long as a mobile's.
bool may_identify(std::string_view text);

}  // namespace sanquan::inspect
