// Collects cells that come in any order, and makes a Sheet of them. Rows and columns count from 1.
#pragma once

#include <cstddef>
#include <map>
#include <vector>

#include "client/import/sheets/cell_ranges.h"
#include "client/import/sheets/sheet.h"
#include "client/import/sheets/workbook_package.h"

namespace sanquan::imports {

class SheetGrid {
  public:
    explicit SheetGrid(WorkbookBudget& budget) : budget_(budget) {}

    Status put(std::size_t row, std::size_t column, SheetCell cell);
    Status merge(const CellRange& range);
    void hide(std::size_t row) { rows_[row].is_hidden = true; }

    // Leaves the grid empty for the next sheet.
    Result<Sheet> take();

  private:
    WorkbookBudget& budget_;
    std::map<std::size_t, SheetRow> rows_;
    std::vector<CellRange> merges_;
};

}  // namespace sanquan::imports
