#include "ledger/display/sheet.h"

#include <algorithm>
#include <cstddef>

namespace sanquan::books {

bool is_figure(const Cell& cell) {
    return cell.kind == CellKind::kNumber || cell.kind == CellKind::kMoney;
}

Cell cell_named(const ReportSheet& sheet, const Row& row, std::string_view column) {
    const auto found = std::ranges::find(sheet.columns, column, &Column::name);
    return found == sheet.columns.end()
               ? Cell{}
               : row.cells[static_cast<std::size_t>(found - sheet.columns.begin())];
}

ReportSheet sheet_named(const std::vector<ReportSheet>& sheets, std::string_view name) {
    const auto found = std::ranges::find(sheets, name, &ReportSheet::name);
    return found == sheets.end() ? ReportSheet{} : *found;
}

ReportSheet with_columns(const ReportSheet& sheet, const std::vector<Column>& columns) {
    ReportSheet chosen{sheet.name, sheet.title, columns};
    for (const Row& row : sheet.rows) {
        Row& made = chosen.rows.emplace_back();
        for (const Column& column : columns) {
            made.cells.push_back(cell_named(sheet, row, column.name));
        }
    }
    return chosen;
}

void append_totals(ReportSheet& sheet, const ReportSheet& totals, const std::string& label) {
    for (Row& row : with_columns(totals, sheet.columns).rows) {
        row.cells.front() = {label};
        row.is_total = true;
        sheet.rows.push_back(row);
    }
}

}  // namespace sanquan::books
