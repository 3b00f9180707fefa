#include "client/formats/sheets/number_format.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <ctime>

#include "client/formats/sheets/cell_values.h"

namespace sanquan::cli {
namespace {

constexpr double kLastSerialDay = 2'958'465;  // 9999-12-31

std::string serial_date_text(double days, bool counts_from_1904) {
    const double epoch = counts_from_1904 ? 24'107 : 25'569;  // 1970-01-01
    const std::time_t seconds = std::lround((days - epoch) * 86'400);
    std::tm parts{};
    gmtime_r(&seconds, &parts);
    std::array<char, 32> text{};
    const std::size_t size = std::strftime(text.data(), text.size(), "%F %T", &parts);
    return {text.data(), seconds % 86'400 == 0 ? 10 : size};
}

}  // namespace

NumberFormat make_number_format(unsigned id, std::string_view code) {
    NumberFormat format;
    if (code.empty()) {
        format.is_date = (id >= 14 && id <= 22) || (id >= 27 && id <= 36) || (id >= 50 && id <= 58);
        format.unit = id == 9 || id == 10 ? "%" : "";
        return format;
    }
    format.digits_min = code.find_first_not_of('0') == std::string_view::npos ? code.size() : 0;
    while (!code.empty() && code.front() != ';') {
        const char c = code.front();
        std::size_t size = 1;
        if (c == '"' || c == '[') {
            size = std::min(code.find(c == '"' ? '"' : ']', 1), code.size());
            const std::string_view inner = code.substr(1, size++ - 1);
            if (c == '"') {
                format.unit += inner;
            } else if (inner.starts_with('$')) {  // [$€-407]
                format.unit += inner.substr(0, inner.find('-')).substr(1);
            }
        } else if (c == '_' || c == '*') {  // padding as wide as the next character
            for (size = 2; size < code.size() && (code[size] & 0xC0) == 0x80; ++size) {
            }
        } else if (c == '\\' && code.size() > 1) {
            format.unit += code[size++];
        } else if (c == '$' || c == '%' || (c & 0x80) != 0) {
            format.unit += c;
        } else if (c == 'y' || c == 'Y' || c == 'd' || c == 'D') {
            format.is_date = true;
        }
        code.remove_prefix(std::min(size, code.size()));
    }
    format.unit = plain_cell(format.unit);
    // Some formats show 125000 as 12.5万, and others append 万 to 12.5. The mark keeps either from passing for a number.
    if (format.unit.find("万") != std::string::npos ||
        format.unit.find("亿") != std::string::npos ||
        format.unit.find("千") != std::string::npos) {
        format.unit += '?';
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
    if (format.is_date && value >= 0 && value <= kLastSerialDay) {
        return {serial_date_text(value, counts_from_1904), false};
    }
    // Rounding turns 19.989999999999998 back into what was typed. A larger number has lost digits and keeps its exponent.
    std::array<char, 400> digits{};
    char* end =
        std::to_chars(digits.begin(), digits.end(), value, std::chars_format::scientific, 14).ptr;
    if (std::abs(value) < 1e15) {
        std::from_chars(digits.data(), end, value);
        end = std::to_chars(digits.begin(), digits.end(), value, std::chars_format::fixed).ptr;
    }
    const std::string_view number(digits.data(), end);
    std::string text(format.digits_min - std::min(format.digits_min, number.size()), '0');
    return {text.append(number).append(format.unit.empty() ? "" : " ").append(format.unit), true};
}

}  // namespace sanquan::cli
