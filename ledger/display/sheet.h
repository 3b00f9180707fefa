// A table as people read it, from which workbooks and printed papers are written. Pure; any thread.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace sanquan::books {

enum class CellKind : std::uint8_t { kText, kNumber, kMoney, kDay, kTime };

struct Cell {
    std::string text;  // such as "-1,234.50", "2026-12-01" or "2026-12-01 09:30:00"
    CellKind kind = CellKind::kText;
};

struct Column {
    std::string name;
    std::string heading;
    bool is_to_fill = false;
    bool is_technical = false;  // leads to the ledger's records, and is not worth printing
};

struct Row {
    std::vector<Cell> cells;  // one for each column
    bool is_total = false;
};

struct ReportSheet {
    std::string name;
    std::string title;
    std::vector<Column> columns = {};
    std::vector<Row> rows = {};
};

bool is_figure(const Cell& cell);

// Both are empty if nothing has that name.
Cell cell_named(const ReportSheet& sheet, const Row& row, std::string_view column);
ReportSheet sheet_named(const std::vector<ReportSheet>& sheets, std::string_view name);

// The same rows with these columns, which are found by their names.
ReportSheet with_columns(const ReportSheet& sheet, const std::vector<Column>& columns);

// Copies the rows of `totals` below the sheet's own, with `label` as their first cell.
void append_totals(ReportSheet& sheet, const ReportSheet& totals, const std::string& label);

}  // namespace sanquan::books
