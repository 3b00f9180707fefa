// Ranges of a worksheet whose first cell decides what the others show. Only rows that have cells are visited.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "client/import/sheets/sheet.h"
#include "client/import/sheets/workbook_package.h"

namespace sanquan::imports {

// Rows and columns count from 1, and both ends belong to the range.
struct CellRange {
    std::size_t top = 0;
    std::size_t left = 0;
    std::size_t bottom = 0;
    std::size_t right = 0;
};

// 28 for "AB7"; 0 without letters.
std::size_t column_in_address(std::string_view address);

// From "A2:C4". What is not a range covers no cell.
CellRange parse_cell_range(std::string_view text);

// Gives `text` to the cells of each range after its first.
Status cover_ranges(Sheet& sheet, const std::vector<CellRange>& ranges, std::string_view text,
                    WorkbookBudget& budget);

// Blanks what merged cells hide, and repeats their text in each of their rows that has something of its own.
Status fill_merged_cells(Sheet& sheet, const std::vector<CellRange>& merges,
                         WorkbookBudget& budget);

}  // namespace sanquan::imports
