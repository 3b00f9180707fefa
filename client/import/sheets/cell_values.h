// Numbers and dates as people type them into cells. A value with two readings is refused, never guessed.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "client/import/sheets/sheet.h"
#include "client/support/language.h"

namespace sanquan::imports {

constexpr std::string_view kCellDigits = "0123456789";

// The text with full-width forms as ASCII and single spaces. Padding, invisible marks and the wrappers 'x and ="x" go.
std::string plain_cell(std::string_view text);

// As plain_cell, with ASCII letters in upper case.
std::string upper_cell(std::string_view text);

// '.' or ',' if the number can be read with only that decimal sign, and otherwise 0.
char decimal_sign_of(std::string_view number);

struct CellNumber {
    std::string whole;  // digits
    std::string fraction;
    bool operator==(const CellNumber&) const = default;
};

// Reads "12,500.00", "12.500,00", "12 500" or "12'500". `decimal_sign` is 0 when it is unknown. kBadAmount.
Result<CellNumber> read_cell_number(std::string_view number, char decimal_sign,
                                    const Language& language);

enum class DateOrder : std::uint8_t { kUnknown, kDayFirst, kMonthFirst };

// "2026-12-01" for 2026/12/1, 2026年12月1日, 二〇二六年十二月一日, 20261201, 1 Dec 2026 or 01.12.2026.
// A time of day may follow and is ignored. kBadRequest.
Result<std::string> read_cell_date(std::string_view text, DateOrder order,
                                   const Language& language);

// The time in a date's cell, from 14:30, 2:30:05 PM, 下午2:30 or 20261201143005.
std::optional<int> read_second_of_day(std::string_view text);

}  // namespace sanquan::imports
