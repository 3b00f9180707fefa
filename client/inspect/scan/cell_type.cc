#include "client/inspect/scan/cell_type.h"

#include <algorithm>
#include <array>

namespace sanquan::inspect {
namespace {

CellType numeric_type(std::string_view cell) {
    std::size_t at = cell[0] == '-' || cell[0] == '+' ? 1 : 0;
    const std::size_t whole = digits_at(cell, at);
    if (whole > 1 && cell[at] == '0') {
        return CellType::kString;  // a code, which would lose its zeros as a number
    }
    at += whole;
    while (whole >= 1 && whole <= 3 && byte_at(cell, at) == ',' && digits_at(cell, at + 1) == 3) {
        at += 4;
    }
    if (at == cell.size()) {
        return whole >= 1 && whole <= 15 ? CellType::kInteger : CellType::kString;
    }
    const std::size_t fraction = cell[at] == '.' || cell[at] == ',' ? digits_at(cell, at + 1) : 0;
    at += fraction > 0 ? fraction + 1 : 0;
    if (ascii_lower(byte_at(cell, at)) == 'e') {
        const char sign = byte_at(cell, at + 1);
        const std::size_t start = at + (sign == '-' || sign == '+' ? 2 : 1);
        const std::size_t exponent = digits_at(cell, start);
        at = exponent >= 1 && exponent <= 3 ? start + exponent : at;
    }
    return whole + fraction > 0 && at == cell.size() ? CellType::kNumber : CellType::kString;
}

CellType calendar_type(std::string_view cell) {
    constexpr std::array<std::string_view, 3> kUnits = {"年", "月", "日"};
    std::array<int, 3> parts{};
    for (std::size_t i = 0; i < 3; ++i) {
        const std::size_t length = digits_at(cell, 0);
        if (length == 0 || length == 3 || length > 4) {
            return CellType::kString;
        }
        parts[i] = value_of_digits(cell.substr(0, length));
        cell.remove_prefix(length);
        if (const char next = byte_at(cell, 0);
            i < 2 && (next == '-' || next == '/' || next == '.')) {
            cell.remove_prefix(1);
        } else if (cell.starts_with(kUnits[i])) {
            cell.remove_prefix(kUnits[i].size());
        }
    }
    const auto [first, second, third] = parts;
    if (!(first >= 1000 && is_month_and_day(second, third)) &&
        !(third >= 1000 && (is_month_and_day(first, second) || is_month_and_day(second, first)))) {
        return CellType::kString;
    }
    if (cell.empty()) {
        return CellType::kDate;
    }
    const bool has_time =
        (cell[0] == ' ' || cell[0] == 'T') && byte_at(cell, 1 + digits_at(cell, 1)) == ':' &&
        std::ranges::all_of(cell, [](char c) {
            return is_ascii_digit(c) ||
                   std::string_view(": .+-TZAPMUC").find(c) != std::string_view::npos;
        });
    return has_time ? CellType::kDateTime : CellType::kString;
}

}  // namespace

CellType type_of(std::string_view cell) {
    if (!is_ascii_digit(byte_at(cell, 0)) && (cell.size() <= 5 || cell[0] == '#')) {
        if (std::ranges::find(kMissingMarks, cell) != std::end(kMissingMarks)) {
            return CellType::kAny;
        }
        if (cell == "inf" || cell == "-inf" || cell == "Inf" || cell == "-Inf") {
            return CellType::kNumber;
        }
        for (const std::string_view word : {"true", "false"}) {
            if (std::ranges::equal(cell, word, {}, ascii_lower)) {
                return CellType::kBoolean;
            }
        }
    }
    const CellType type = numeric_type(cell);
    return type == CellType::kString ? calendar_type(cell) : type;
}

CellType common_type(CellType one, CellType other) {
    const auto [low, high] = std::minmax(one, other);
    const bool is_within = low == high || low == CellType::kAny ||
                           (low == CellType::kInteger && high == CellType::kNumber) ||
                           (low == CellType::kDate && high == CellType::kDateTime);
    return is_within ? high : CellType::kString;
}

const char* type_name(CellType type) {
    constexpr std::array kNames = {"any",  "integer",  "number", "boolean",
                                   "date", "datetime", "string"};
    return kNames.at(static_cast<std::size_t>(type));
}

}  // namespace sanquan::inspect
