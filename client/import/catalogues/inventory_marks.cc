#include "client/import/catalogues/inventory_marks.h"

#include <algorithm>
#include <utility>

#include "client/import/catalogues/text.h"
#include "client/import/catalogues/vocabulary.h"
#include "client/import/sheets/cell_faults.h"
#include "client/import/sheets/cell_values.h"
#include "client/import/sheets/heading_parts.h"
#include "client/import/sheets/total_cell.h"

namespace sanquan::imports::forms {
namespace {

constexpr std::size_t kNamedMarksMax = 10;
constexpr std::size_t kDittoBytesMax = 32;

bool repeats_header(const SheetTable& table, const SheetRow& row) {
    const SheetRow& top = table.header;
    return table.header_rows > 1
               ? table.cell(row, "title").text == table.cell(top, "title").text
               : std::ranges::equal(row.cells, top.cells, {}, &SheetCell::text, &SheetCell::text);
}

// A dataset may well be called "Total", but no total has an address, a level of access, or an identifier and a publisher.
bool shows_dataset(const SheetTable& table, const SheetRow& row) {
    const auto text = [&](const char* field) {
        return simplified_cell(table.cell(row, field).text);
    };
    const auto is_name = [](const std::string& cell) {
        return cell.find_first_not_of("0123456789-/ ") != kNowhere && !labels_total(cell) &&
               !begins_note(cell);
    };
    const std::string identifier = text("identifier");
    return text("page").starts_with("http") || text("download").starts_with("http") ||
           !usual_access(text("access")).empty() ||
           (!identifier.empty() && !labels_total(identifier) && !begins_note(identifier) &&
            is_name(text("publisher")));
}

bool is_total_or_note(const SheetTable& table, const SheetRow& row) {
    const auto is_filled = [](const SheetCell& cell) { return !trim(cell.text).empty(); };
    const auto first = std::ranges::find_if(row.cells, is_filled);
    if (first == row.cells.end()) {
        return false;
    }
    const std::string start = simplified_cell(first->text);
    const std::string title = simplified_cell(table.cell(row, "title").text);
    // A company may be called Total.
    const bool has_label =
        (labels_total(start) || begins_note(start)) &&
        (title.empty() || &*first != &table.cell(row, "publisher") || start.find(':') != kNowhere ||
         title.find_first_not_of(kCellDigits) == kNowhere);
    const bool is_sentence = table.header.cells.size() > 1 && start.ends_with("。") &&
                             std::ranges::count_if(row.cells, is_filled) == 1;
    return (has_label || is_sentence || labels_total(title)) && !shows_dataset(table, row);
}

// The first places of some kind, and the number of all.
struct MarkPlaces {
    std::string named;
    std::size_t count = 0;

    void add(const std::string& place) {
        if (++count <= kNamedMarksMax) {
            named.append(count > 1 ? ", " : "").append(place);
        }
    }

    [[nodiscard]] std::string text() const {
        return count > kNamedMarksMax ? named + " … (" + std::to_string(count) + ")" : named;
    }
};

MarkPlaces fill_dittos(SheetTable& table) {
    MarkPlaces filled;
    std::size_t bytes = 0;
    for (std::size_t i = 1; i < table.rows.size(); ++i) {
        SheetRow& row = table.rows[i];
        for (const auto& [field, column] : table.columns) {
            const SheetCell& above = table.cell(table.rows[i - 1], field);
            // BOUND: a long value above many marks must not fill the memory.
            if (!is_ditto(table.cell(row, field).text) || trim(above.text).empty() ||
                is_ditto(above.text) || bytes + above.text.size() > kSheetUnpackedBytesMax) {
                continue;
            }
            bytes += above.text.size();
            SheetCell& cell = row.cells[column];
            cell.show(above.text);
            cell.is_number = above.is_number;
            cell.counts_from_1904 = above.counts_from_1904;
            filled.add(cell_address(column, row.number));
        }
    }
    return filled;
}

}  // namespace

bool is_ditto(std::string_view cell) {
    return !cell.empty() && cell.size() <= kDittoBytesMax &&
           is_among(simplified_cell(cell),
                    {"同上", "同上。", "(同上)", "同前", "〃", "〃〃", "々", "″", "”", "\"", "-\"-",
                     "ditto", "ditto.", "do.", "idem", "as above", "same as above"});
}

std::vector<std::string> settle_marks(SheetTable& table, const Language& language) {
    MarkPlaces skipped;
    std::vector<SheetRow> datasets;
    for (SheetRow& row : table.rows) {
        if (repeats_header(table, row)) {
            continue;
        }
        if (is_total_or_note(table, row)) {
            skipped.add(std::to_string(row.number));
        } else {
            datasets.push_back(std::move(row));
        }
    }
    table.rows = std::move(datasets);
    std::vector<std::string> warnings;
    if (const std::string rows = skipped.text(); !rows.empty()) {
        warnings.push_back(language.say("these rows are totals or notes, not datasets: {0}",
                                        "以下各行是合计或备注，不作为数据集：{0}", rows));
    }
    if (const std::string cells = fill_dittos(table).text(); !cells.empty()) {
        warnings.push_back(
            language.say("these cells have a ditto mark and take the value above: {0}",
                         "以下单元格表示“同上”，已取上一行的值：{0}", cells));
    }
    return warnings;
}

}  // namespace sanquan::imports::forms
