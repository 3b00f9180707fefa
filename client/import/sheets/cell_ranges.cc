#include "client/import/sheets/cell_ranges.h"

#include <algorithm>
#include <charconv>
#include <span>
#include <string>
#include <utility>

#include "client/import/sheets/cell_values.h"

namespace sanquan::imports {
namespace {

std::size_t row_number_of(std::string_view address) {
    address.remove_prefix(std::min(address.find_first_of(kCellDigits), address.size()));
    std::size_t number = 0;
    std::from_chars(address.begin(), address.end(), number);
    return number;
}

std::span<SheetRow> rows_within(Sheet& sheet, const CellRange& range) {
    return {std::ranges::lower_bound(sheet.rows, range.top, {}, &SheetRow::number),
            std::ranges::upper_bound(sheet.rows, range.bottom, {}, &SheetRow::number)};
}

Status repeat_downwards(std::span<SheetRow> rows, const CellRange& merge, WorkbookBudget& budget) {
    if (rows.size() < 2 || rows.front().number != merge.top ||
        rows.front().cells.size() < merge.left) {
        return {};
    }
    SheetCell& first = rows.front().cells[merge.left - 1];
    if (first.text.empty()) {
        return {};
    }
    first.doubt = AmountDoubt::kMerged;
    for (SheetRow& row : rows.subspan(1)) {
        const std::size_t width = std::max(row.cells.size(), merge.left);
        SANQUAN_TRY(budget.spend_cells(width - row.cells.size()));
        SANQUAN_TRY(budget.spend_text(first.text.size()));
        row.cells.resize(width);
        SheetCell& cell = row.cells[merge.left - 1];
        cell.show(first.text);
        cell.is_number = first.is_number;
        cell.is_copy = true;
        cell.counts_from_1904 = first.counts_from_1904;
        cell.doubt = AmountDoubt::kMerged;
    }
    return {};
}

}  // namespace

std::size_t column_in_address(std::string_view address) {
    std::size_t number = 0;
    for (const char c : address.substr(0, 4)) {
        if (c >= 'A' && c <= 'Z') {
            number = number * 26 + static_cast<std::size_t>(c - 'A' + 1);
        }
    }
    return number;
}

CellRange parse_cell_range(std::string_view text) {
    const std::string_view first = text.substr(0, text.find(':'));
    const std::string_view last = text.substr(text.find(':') + 1);
    const CellRange range{row_number_of(first), column_in_address(first), row_number_of(last),
                          column_in_address(last)};
    const bool is_range = range.left > 0 && range.left <= range.right && range.top <= range.bottom;
    return is_range ? range : CellRange{0, 1, 0, 0};
}

Status cover_ranges(Sheet& sheet, const std::vector<CellRange>& ranges, std::string_view text,
                    WorkbookBudget& budget) {
    if (!ranges.empty() && !std::ranges::is_sorted(sheet.rows, {}, &SheetRow::number)) {
        std::ranges::stable_sort(sheet.rows, {}, &SheetRow::number);
    }
    for (const CellRange& range : ranges) {
        for (SheetRow& row : rows_within(sheet, range)) {
            const std::size_t from = row.number == range.top ? range.left : range.left - 1;
            const std::size_t end = std::max(from, std::min(range.right, row.cells.size()));
            SANQUAN_TRY(budget.spend_covered(1 + end - from));
            for (std::size_t i = from; i < end; ++i) {
                row.cells[i].show(std::string(text));
                row.cells[i].doubt = AmountDoubt::kNone;
            }
        }
    }
    return {};
}

Status fill_merged_cells(Sheet& sheet, const std::vector<CellRange>& merges,
                         WorkbookBudget& budget) {
    if (merges.empty()) {
        return {};
    }
    SANQUAN_TRY(cover_ranges(sheet, merges, "", budget));
    std::erase_if(sheet.rows, [](const SheetRow& row) {
        return std::ranges::all_of(
            row.cells, [](const SheetCell& cell) { return plain_cell(cell.text).empty(); });
    });
    for (const CellRange& merge : merges) {
        SANQUAN_TRY(repeat_downwards(rows_within(sheet, merge), merge, budget));
    }
    for (SheetRow& row : std::exchange(sheet.rows, {})) {
        sheet.add(std::move(row));
    }
    return {};
}

}  // namespace sanquan::imports
