// Cells whose value is lost or has two readings. Their text is a mark such as #SCALED(125000)!, in the manner of Excel's #REF!.
// The mark survives in a result file, so the cell stays refused until somebody corrects it.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>

#include "client/import/sheets/sheet.h"
#include "client/support/language.h"

namespace sanquan::imports {

constexpr std::string_view kNotCalculatedMark = "#NOT_CALCULATED!";
constexpr std::string_view kHiddenMark = "#HIDDEN!";

std::string scaled_mark(std::string_view stored);

// "F2" for column 5 of row 2.
std::string cell_address(std::size_t column, std::size_t row_number);

// Refuses a mark or a spreadsheet's error value with cell, cause and remedy. Call it only for cells that are used. kBadText.
Status check_cell(const SheetRow& row, std::size_t column, const Language& language);

// Marks the cells of a column of amounts that are merged over several rows, or that show another number than they hold.
void mark_doubtful_amounts(std::span<SheetRow> rows, std::size_t column);

// Whether the text only says that there is no value, as 暂无, N/A and a dash do.
bool is_placeholder(std::string_view text);

// Whether a code looks as if a spreadsheet had taken it for a number: 5.30102E+17, or only zeros after fifteen digits.
bool is_rounded_code(std::string_view text);
const char* rounded_code_advice(const Language& language);

}  // namespace sanquan::imports
