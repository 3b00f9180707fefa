// A workbook stores dates, prices and codes as bare numbers. Only the cell's format says what its author saw (ECMA-376 part 1, 18.8.30).
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "client/import/sheets/earlier_format.h"
#include "client/import/sheets/format_code.h"
#include "client/import/sheets/sheet.h"

namespace sanquan::imports {

struct NumberFormat {
    std::vector<FormatSection> for_numbers;  // never empty
    std::optional<FormatSection> for_text;
    EarlierFormat earlier;
};

// `code` is empty for a built-in format.
NumberFormat make_number_format(unsigned id, std::string_view code);

// The number as its format shows it, or the date that it stands for. It keeps all its decimals, and its thousands are not grouped.
SheetCell make_number_cell(std::string_view stored, const NumberFormat& format,
                           bool counts_from_1904);

// Decodes _xHHHH_ (22.9.2.19).
std::string without_escapes(std::string_view text);

// The decoded text as its format shows it.
SheetCell make_text_cell(std::string stored, const NumberFormat& format);

std::string serial_date_text(double days, bool counts_from_1904);

}  // namespace sanquan::imports
