#include "client/import/sheets/sheet_grid.h"

#include <utility>

namespace sanquan::imports {

Status SheetGrid::put(std::size_t row, std::size_t column, SheetCell cell) {
    if (cell.text.empty()) {
        return {};
    }
    SANQUAN_TRY(budget_.spend_text(cell.text.size() + cell.earlier_text().size()));
    std::vector<SheetCell>& cells = rows_[row].cells;
    if (column > cells.size()) {
        SANQUAN_TRY(budget_.spend_cells(column - cells.size()));
        cells.resize(column);
    }
    cells[column - 1] = std::move(cell);
    return {};
}

Status SheetGrid::merge(const CellRange& range) {
    SANQUAN_TRY(budget_.spend_text(sizeof(CellRange)));
    if (range.top <= range.bottom && range.left <= range.right) {
        merges_.push_back(range);
    }
    return {};
}

Result<Sheet> SheetGrid::take() {
    Sheet sheet;
    for (auto& [number, row] : std::exchange(rows_, {})) {
        row.number = number;
        sheet.add(std::move(row));
    }
    SANQUAN_TRY(fill_merged_cells(sheet, std::exchange(merges_, {}), budget_));
    return sheet;
}

}  // namespace sanquan::imports
