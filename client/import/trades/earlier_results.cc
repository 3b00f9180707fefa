#include "client/import/trades/earlier_results.h"

#include <algorithm>

#include "client/import/trades/row_filter.h"

namespace sanquan::imports {
namespace {

bool is_result_word(const ResultWord& word, const SheetCell& cell) {
    return cell.text == word.first || cell.text == word.second;
}

bool ends_with_results(const SheetRow& header) {
    return header.cells.size() > kResultHeadings.size() &&
           std::equal(kResultHeadings.rbegin(), kResultHeadings.rend(), header.cells.rbegin(),
                      is_result_word);
}

}  // namespace

std::set<std::string> take_earlier_results(std::vector<Sheet>& sheets) {
    std::set<std::string> booked;
    for (Sheet& sheet : sheets) {
        const auto header = std::ranges::find_if(sheet.rows, ends_with_results);
        if (header == sheet.rows.end()) {
            continue;
        }
        const std::size_t header_number = header->number;
        const std::size_t end = header->cells.size();
        const std::size_t first = end - kResultHeadings.size();
        for (SheetRow& row : std::exchange(sheet.rows, {})) {
            if (row.number >= header_number && row.cells.size() > first) {
                if (is_result_word(kTradeStatusWords[0], row.cells[first]) ||
                    is_result_word(kTradeStatusWords[1], row.cells[first])) {
                    booked.insert(plain_cell_at(row, end - 1));
                }
                const auto at = [&](std::size_t column) {
                    return row.cells.begin() +
                           static_cast<std::ptrdiff_t>(std::min(column, row.cells.size()));
                };
                row.cells.erase(at(first), at(end));
            }
            sheet.add(std::move(row));
        }
    }
    return booked;
}

}  // namespace sanquan::imports
