// The type of a cell's text, which every cell of an inspected file passes. Any thread.
#pragma once

#include <cstdint>
#include <string_view>

namespace sanquan::inspect {

enum class CellType : std::uint8_t { kAny, kInteger, kNumber, kBoolean, kDate, kDateTime, kString };

// What programs write for a missing value. These fit every type.
inline constexpr std::string_view kMissingMarks[] = {
    "",        "-",     "--",    "—",      "/",   "NA",  "N/A",  "n/a",  "#N/A", "#DIV/0!",
    "#VALUE!", "#REF!", "#NUM!", "#NAME?", "NaN", "nan", "NULL", "null", "\\N"};

constexpr bool is_ascii_digit(char c) { return c >= '0' && c <= '9'; }
constexpr char ascii_lower(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c + 32) : c; }
constexpr bool is_ascii_letter(char c) { return ascii_lower(c) >= 'a' && ascii_lower(c) <= 'z'; }
// Zero outside the text, also for a position that has wrapped below 0.
constexpr char byte_at(std::string_view text, std::size_t at) {
    return at < text.size() ? text[at] : '\0';
}
constexpr std::size_t digits_at(std::string_view text, std::size_t at) {
    std::size_t end = at;
    while (is_ascii_digit(byte_at(text, end))) {
        ++end;
    }
    return end - at;
}
// Of at most nine digits.
constexpr int value_of_digits(std::string_view digits) {
    int value = 0;
    for (const char digit : digits) {
        value = value * 10 + (digit - '0');
    }
    return value;
}
constexpr bool is_month_and_day(int month, int day) {
    return month >= 1 && month <= 12 && day >= 1 && day <= 31;
}

CellType type_of(std::string_view cell);
// The narrowest type that holds both.
CellType common_type(CellType one, CellType other);
// As in Table Schema.
const char* type_name(CellType type);

}  // namespace sanquan::inspect
