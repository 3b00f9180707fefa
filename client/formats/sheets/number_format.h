// A workbook stores dates and prices as bare numbers. Only the cell's format says which it is (ECMA-376 part 1, 18.8.30).
#pragma once

#include <string>
#include <string_view>

#include "client/formats/sheets/sheet.h"

namespace sanquan::cli {

struct NumberFormat {
    bool is_date = false;
    std::string unit;            // a currency or "%" that the format shows
    std::size_t digits_min = 0;  // of a format such as 000000
};

// `code` is empty for a built-in format.
NumberFormat make_number_format(unsigned id, std::string_view code);

// The stored number with the 15 digits that spreadsheets keep, or the date that it stands for.
SheetCell make_number_cell(std::string_view stored, const NumberFormat& format,
                           bool counts_from_1904);

}  // namespace sanquan::cli
