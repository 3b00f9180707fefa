// Writes CSV (RFC 4180) that is safe to open in a spreadsheet. Pure; any thread.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace sanquan {

// Excel needs this at the start of a CSV file to recognise UTF-8.
constexpr std::string_view kCsvByteOrderMark = "\xEF\xBB\xBF";

// What a cell of digits alone is.
enum class CsvDigits {
    kNumber,  // written as it is
    kText,    // gets an apostrophe where a spreadsheet would round it or drop its leading zero
};

// Appends one cell without a separator. A cell that begins like a formula gets an apostrophe, so that it stays text.
// Control characters other than the line feed become blanks.
void append_csv_cell(std::string& out, std::string_view text, CsvDigits digits);

// One line of a file that is imported again, with its line end. Digits and control characters stay as they are, because a
// changed reference would book its trade a second time.
std::string csv_row(const std::vector<std::string>& cells);

}  // namespace sanquan
