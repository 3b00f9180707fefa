#include "client/import/sheets/date_column.h"

#include <algorithm>
#include <optional>

#include "client/import/sheets/cell_faults.h"
#include "client/import/sheets/number_format.h"

namespace sanquan::imports {
namespace {

// Other numbers in a column of dates are more likely mistakes than days.
constexpr int kSerialDayMin = 32'874;  // 1990-01-01
constexpr int kSerialDayMax = 73'050;  // 2099-12-31

// The day of "46082" or "46082.39", which a spreadsheet shows once a date has lost its format.
std::optional<int> serial_day(const std::string& text) {
    const bool is_serial =
        std::min(text.find_first_not_of(kCellDigits), text.size()) == 5 &&
        (text.size() == 5 || ((text[5] == '.' || text[5] == ',') &&
                              text.find_first_not_of(kCellDigits, 6) == std::string::npos));
    const int day = is_serial ? std::stoi(text.substr(0, 5)) : 0;
    return day >= kSerialDayMin && day <= kSerialDayMax ? std::optional(day) : std::nullopt;
}

struct DateReadings {
    std::string day_first;  // empty if there is no such date
    std::string month_first;

    explicit DateReadings(const std::string& text) {
        if (std::min(text.find_first_not_of(kCellDigits), text.size()) <= 2) {
            day_first = read_cell_date(text, DateOrder::kDayFirst, {}).value_or("");
            month_first = read_cell_date(text, DateOrder::kMonthFirst, {}).value_or("");
        }
    }
};

// 15/04/26 could also begin with its year, so only the user's own choice of order makes it readable.
bool has_whole_year(const std::string& text, const DateReadings& readings) {
    return text.find(std::max(readings.day_first, readings.month_first).substr(0, 4)) !=
           std::string::npos;
}

}  // namespace

DateColumn::DateColumn(std::span<const SheetRow> rows, std::size_t column, DateOrder given,
                       const Language& language)
    : given_(given), language_(language) {
    for (const SheetRow& row : given == DateOrder::kUnknown ? rows : rows.first(0)) {
        const std::string text =
            column < row.cells.size() ? plain_cell(row.cells[column].text) : "";
        const DateReadings readings(text);
        std::string& witness = readings.day_first.empty() ? month_first_cell_ : day_first_cell_;
        if (readings.day_first.empty() != readings.month_first.empty() && witness.empty() &&
            has_whole_year(text, readings)) {
            witness = cell_address(column, row.number);
        }
    }
}

Result<std::string> DateColumn::settle(const SheetCell& cell) const {
    const std::string text = plain_cell(cell.text);
    if (const auto day = serial_day(text)) {
        return serial_date_text(*day, cell.counts_from_1904);
    }
    const DateReadings readings(text);
    if (readings.day_first == readings.month_first) {
        return cell.text;
    }
    if (given_ != DateOrder::kUnknown || !has_whole_year(text, readings) ||
        (day_first_cell_.empty() && month_first_cell_.empty())) {
        return read_cell_date(text, given_, language_);
    }
    if (!day_first_cell_.empty() && !month_first_cell_.empty()) {
        return fail(Code::kBadRequest,
                    language_.say("the day comes first in cell {0}, but the month in {1}; write "
                                  "the dates like 2026-12-01, or give --date-order",
                                  "日期顺序不一致：单元格 {0} 日在前，{1} 月在前；"
                                  "请写成 2026-12-01 的形式，或指定 --date-order",
                                  day_first_cell_, month_first_cell_));
    }
    return read_cell_date(
        text, day_first_cell_.empty() ? DateOrder::kMonthFirst : DateOrder::kDayFirst, language_);
}

Result<std::string> DateColumn::read(const SheetCell& cell) const {
    SANQUAN_TRY_ASSIGN(const std::string text, settle(cell));
    return read_cell_date(text, given_, language_);
}

}  // namespace sanquan::imports
