#include "client/import/sheets/cell_values.h"

#include <algorithm>
#include <optional>

namespace sanquan::imports {
namespace {

// The ASCII character that a code point stands for; 0 for an invisible one.
std::optional<char> ascii_form(unsigned point) {
    if (point == '\t' || point == '\n' || point == '\r' || point == 0xA0 || point == 0x2009 ||
        point == 0x202F || point == 0x3000) {
        return ' ';
    }
    if ((point >= 0x200B && point <= 0x200F) || (point >= 0x202A && point <= 0x202E) ||
        point == 0xFEFF || point == 0x1A) {
        return '\0';
    }
    if (point == 0x2019) {
        return '\'';
    }
    if ((point >= 0x2010 && point <= 0x2013) || point == 0x2212) {
        return '-';
    }
    if (point >= 0xFF01 && point <= 0xFF5E) {
        return static_cast<char>(point - 0xFEE0);
    }
    return point < 0x80 ? std::optional(static_cast<char>(point)) : std::nullopt;
}

bool only_digits(std::string_view text) {
    return text.find_first_not_of(kCellDigits) == std::string_view::npos;
}

std::optional<CellNumber> number_with(std::string_view text, char decimal_sign) {
    const std::string_view whole = text.substr(0, text.find(decimal_sign));
    CellNumber number{std::string(whole),
                      std::string(text.substr(std::min(whole.size() + 1, text.size())))};
    if (const auto first = whole.find_first_of(",. '"); first != std::string_view::npos) {
        for (std::size_t i = 0; i < whole.size(); ++i) {
            if ((whole[i] == whole[first]) != ((whole.size() - i) % 4 == 0)) {
                return std::nullopt;
            }
        }
        if (first == 0 || whole.front() == '0') {
            return std::nullopt;
        }
        std::erase(number.whole, whole[first]);
    }
    const std::string digits = number.whole + number.fraction;
    return !digits.empty() && only_digits(digits) ? std::optional(number) : std::nullopt;
}

}  // namespace

std::string plain_cell(std::string_view text) {
    std::string plain;
    while (!text.empty()) {
        unsigned point = static_cast<unsigned char>(text.front());
        const std::string_view bytes = text.substr(0, point < 0xC0   ? 1
                                                      : point < 0xE0 ? 2
                                                      : point < 0xF0 ? 3
                                                                     : 4);
        point &= bytes.size() == 1 ? 0xFFU : 0x7FU >> bytes.size();
        for (const char c : bytes.substr(1)) {
            point = point << 6U | (static_cast<unsigned char>(c) & 0x3FU);
        }
        text.remove_prefix(bytes.size());
        const auto ascii = ascii_form(point);
        if (!ascii) {
            plain += bytes;
            continue;
        }
        const bool is_padding =
            plain.empty() ? *ascii == ' ' || *ascii == '\'' : *ascii == ' ' && plain.back() == ' ';
        if (*ascii != '\0' && !is_padding) {
            plain += *ascii;
        }
    }
    if (plain.ends_with(' ')) {
        plain.pop_back();
    }
    if (plain.size() >= 3 && plain.starts_with("=\"") && plain.ends_with('"')) {
        return plain.substr(2, plain.size() - 3);
    }
    return plain;
}

std::string upper_cell(std::string_view text) {
    std::string upper = plain_cell(text);
    for (char& c : upper) {
        if (c >= 'a' && c <= 'z') {
            c = static_cast<char>(c - 'a' + 'A');
        }
    }
    return upper;
}

char decimal_sign_of(std::string_view number) {
    const bool point = number_with(number, '.').has_value();
    if (point == number_with(number, ',').has_value()) {
        return 0;
    }
    return point ? '.' : ',';
}

Result<CellNumber> read_cell_number(std::string_view number, char decimal_sign,
                                    const Language& language) {
    const auto point = number_with(number, '.');
    const auto comma = number_with(number, ',');
    if (number.find("E+") != std::string_view::npos ||
        number.find("E-") != std::string_view::npos) {
        return fail(
            Code::kBadAmount,
            language.say("spreadsheets round numbers in scientific notation; write all its digits",
                         "科学记数法可能已丢失精度；请填写完整数字"));
    }
    if (!point && !comma) {
        return fail(Code::kBadAmount, language.say("not a number; write it like 12,500.00",
                                                   "不是数字；请写成 12,500.00 的形式"));
    }
    if (decimal_sign == 0 && point && comma && *point != *comma) {
        return fail(Code::kBadAmount,
                    language.say("ambiguous: the sign may mark decimals or thousands; "
                                 "give --decimal point or --decimal comma",
                                 "有歧义：分隔符可能是小数点，也可能是千位分隔符；请指定 "
                                 "--decimal point 或 --decimal comma"));
    }
    const auto& chosen = decimal_sign == ',' || (decimal_sign == 0 && !point) ? comma : point;
    if (!chosen) {
        return fail(
            Code::kBadAmount,
            language.say("its decimal sign differs from the file's; correct the cell or --decimal",
                         "小数点写法与本文件不一致；请更正单元格或 --decimal"));
    }
    return *chosen;
}

}  // namespace sanquan::imports
