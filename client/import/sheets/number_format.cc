#include "client/import/sheets/number_format.h"

#include <fmt/core.h>
#include <unicode/unistr.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <cstdint>
#include <ctime>
#include <utility>

#include "client/import/sheets/cell_faults.h"
#include "client/import/sheets/cell_values.h"

namespace sanquan::imports {
namespace {

constexpr double kLastSerialDay = 2'958'465;  // 9999-12-31
constexpr std::size_t kEscapeBytes = 7;       // _x000D_
// Under a format that shows no day, a smaller number is a sum of hours and not a moment in 1900.
constexpr double kFirstTimestampDay = 367;

// The currency of formats 5 to 8 depends on the reader's computer, so it says nothing.
std::string_view built_in_code(unsigned id) {
    constexpr std::array<std::string_view, 11> kFirst = {
        "General", "0", "0.00", "0", "0.00", "0", "0", "0.00", "0.00", "0%", "0.00%"};
    constexpr std::array<std::string_view, 8> kAccounting = {"0", "0", "0.00", "0.00",
                                                             "0", "0", "0.00", "0.00"};
    if (id < kFirst.size()) {
        return kFirst.at(id);
    }
    if (id == 46) {
        return "[h]:mm:ss";
    }
    if ((id >= 18 && id <= 21) || (id >= 32 && id <= 35) || id == 45 || id == 47 || id == 55 ||
        id == 56) {
        return "h:mm";
    }
    if ((id >= 14 && id <= 22) || (id >= 27 && id <= 36) || (id >= 50 && id <= 58)) {
        return "y-m-d";
    }
    return id >= 37 && id <= 44 ? kAccounting.at(id - 37) : "General";
}

// Rounding to 15 digits turns 19.989999999999998 back into what was typed. A larger number has lost digits and keeps its exponent.
std::string typed_number(double value) {
    std::array<char, 400> digits{};
    char* end =
        std::to_chars(digits.begin(), digits.end(), value, std::chars_format::scientific, 14).ptr;
    if (std::abs(value) < 1e15) {
        std::from_chars(digits.data(), end, value);
        end = std::to_chars(digits.begin(), digits.end(), value, std::chars_format::fixed).ptr;
    }
    return {digits.data(), end};
}

// Without conditions, the sections are for positive numbers, negative numbers and zero.
const FormatSection& section_for(double value, const std::vector<FormatSection>& sections) {
    for (std::size_t i = 0; i + 1 < sections.size(); ++i) {
        std::string_view comparison = sections[i].comparison;
        if (comparison.empty()) {
            const std::string_view of_first = sections.size() == 2 ? ">=" : ">";
            comparison = i == 0 ? of_first : "<";
        }
        const char above = value > sections[i].bound ? '>' : '=';
        if (comparison.find(value < sections[i].bound ? '<' : above) != std::string_view::npos) {
            return sections[i];
        }
    }
    return sections.back();
}

// Pads the whole part with zeros, and puts the section's literals between its digits.
std::string placed_digits(std::string number, const FormatSection& section) {
    if (number.find('e') != std::string::npos) {
        return number;
    }
    std::size_t whole = std::min(number.find('.'), number.size());
    number.insert(0, section.digits_min - std::min(section.digits_min, whole), '0');
    whole = std::max(whole, section.digits_min);
    std::string placed;
    std::size_t from = 0;
    for (const auto& [places, literal] : section.inserts) {
        const std::size_t at = whole - std::min(whole, section.places - places);
        placed.append(number, from, at - from).append(literal);
        from = at;
    }
    return placed.append(number, from);
}

std::string without_padding(std::string text) {
    text.erase(text.find_last_not_of(' ') + 1);
    return text.erase(0, text.find_first_not_of(' '));
}

SheetCell shown_number(double value, const FormatSection& section) {
    std::string prefix = section.prefix;
    std::string suffix = section.suffix;
    if (value <= 0) {  // accountants write a dash for zero, and brackets for a minus
        const auto is_sign = [](char c) { return c == '-' || c == '(' || c == ')'; };
        std::erase_if(prefix, is_sign);
        std::erase_if(suffix, is_sign);
    }
    if (!section.shows_value && value != 0 && plain_cell(prefix).empty()) {
        return {std::string(kHiddenMark)};
    }
    if (section.is_scaled && value != 0) {
        return {scaled_mark(typed_number(value))};
    }
    const std::string number = typed_number(std::abs(value) * std::pow(100, section.percent_signs));
    const bool is_word = !section.shows_value && !plain_cell(prefix).empty();
    SheetCell cell{without_padding((value < 0 && !is_word ? "-" : "") + prefix +
                                   (is_word ? "" : placed_digits(number, section)) + suffix),
                   !is_word};
    const std::size_t point = number.find('.');
    if (!section.inserts.empty() || prefix.find_first_of("0123456789.,") != std::string::npos ||
        suffix.find_first_of(kCellDigits) != std::string::npos) {
        cell.doubt = AmountDoubt::kReshaped;
    } else if (section.decimals && point != std::string::npos &&
               number.size() - point - 1 > *section.decimals) {
        cell.doubt = AmountDoubt::kRounded;
    }
    return cell;
}

bool is_duration(double days, const FormatSection& section) {
    return section.is_elapsed
               ? std::abs(days) <= kLastSerialDay
               : section.is_time && !section.is_date && days >= 1 && days < kFirstTimestampDay;
}

// "36:00:00", or "00:01:02.500" if the format shows parts of a second.
std::string duration_text(double days, const FormatSection& section) {
    const std::int64_t per_second = section.shows_value ? 1'000 : 1;
    const std::int64_t ticks =
        std::llround(std::abs(days) * 86'400 * static_cast<double>(per_second));
    const std::int64_t seconds = ticks / per_second;
    return fmt::format("{}{:02}:{:02}:{:02}{}", days < 0 ? "-" : "", seconds / 3'600,
                       seconds / 60 % 60, seconds % 60,
                       section.shows_value ? fmt::format(".{:03}", ticks % per_second) : "");
}

// The UTF-16 unit of the escape that `text` begins with, or 0.
char16_t escaped_unit(std::string_view text) {
    if (text.size() < kEscapeBytes || !text.starts_with("_x") || text[kEscapeBytes - 1] != '_') {
        return 0;
    }
    const std::string_view digits = text.substr(2, 4);
    std::uint16_t unit = 0;
    return std::from_chars(digits.begin(), digits.end(), unit, 16).ptr == digits.end() ? unit : 0;
}

}  // namespace

std::string without_escapes(std::string_view text) {
    std::string plain;
    while (!text.empty()) {
        icu::UnicodeString units;
        for (; escaped_unit(text) != 0; text.remove_prefix(kEscapeBytes)) {
            units.append(escaped_unit(text));
        }
        units.toUTF8String(plain);
        const std::string_view literal = text.substr(0, text.find("_x", 1));
        plain += literal;
        text.remove_prefix(literal.size());
    }
    return plain;
}

std::string serial_date_text(double days, bool counts_from_1904) {
    const double epoch = counts_from_1904 ? 24'107 : 25'569;  // 1970-01-01
    const std::time_t seconds = std::lround((days - epoch) * 86'400);
    std::tm parts{};
    gmtime_r(&seconds, &parts);
    std::array<char, 32> text{};
    const std::size_t size = std::strftime(text.data(), text.size(), "%F %T", &parts);
    return {text.data(), seconds % 86'400 == 0 ? 10 : size};
}

NumberFormat make_number_format(unsigned id, std::string_view code) {
    NumberFormat format{parse_format_code(code.empty() ? built_in_code(id) : code), std::nullopt,
                        make_earlier_format(id, code)};
    if (format.for_numbers.size() == 4 || format.for_numbers.back().is_for_text) {
        format.for_text = format.for_numbers.back();
        if (format.for_numbers.size() > 1) {
            format.for_numbers.pop_back();
        }
    }
    return format;
}

SheetCell make_number_cell(std::string_view stored, const NumberFormat& format,
                           bool counts_from_1904) {
    double value = 0;
    const auto [stop, error] = std::from_chars(stored.begin(), stored.end(), value);
    if (error != std::errc() || stop != stored.end() || !std::isfinite(value)) {
        return {std::string(stored), false};
    }
    const bool is_day = value >= 0 && value <= kLastSerialDay;
    const FormatSection& section = section_for(value, format.for_numbers);
    SheetCell cell;
    if (is_duration(value, section)) {
        cell.text = duration_text(value, section);
    } else if (!section.is_date && !section.is_time && !section.is_elapsed) {
        cell = shown_number(value, section);
    } else if (is_day) {
        cell.text = serial_date_text(value, counts_from_1904);
        if (!section.is_date && value < 1) {
            cell.text = cell.text.size() > 10 ? cell.text.substr(11) : "00:00:00";
        }
    } else {
        cell = {typed_number(value), true};
    }
    cell.counts_from_1904 = counts_from_1904;
    cell.show(std::exchange(cell.text, format.earlier.is_date && is_day
                                           ? serial_date_text(value, counts_from_1904)
                                           : format.earlier.text_of(typed_number(value))));
    return cell;
}

SheetCell make_text_cell(std::string stored, const NumberFormat& format) {
    std::string shown = without_escapes(stored);
    if (const auto& section = format.for_text; section && !shown.empty()) {
        shown = section->prefix + (section->shows_value ? shown : "") + section->suffix;
        if (!section->shows_value && plain_cell(shown).empty()) {
            shown = kHiddenMark;
        }
    }
    SheetCell cell{std::move(stored)};
    cell.show(std::move(shown));
    return cell;
}

}  // namespace sanquan::imports
