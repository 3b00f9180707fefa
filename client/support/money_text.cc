#include "client/support/money_text.h"

#include <fmt/core.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>

#include "ledger/display/numerals.h"

namespace sanquan::inline support {
namespace {

constexpr auto kSmallNumbers = std::to_array<std::string_view>(
    {"zero",     "one",     "two",     "three",     "four",     "five",    "six",
     "seven",    "eight",   "nine",    "ten",       "eleven",   "twelve",  "thirteen",
     "fourteen", "fifteen", "sixteen", "seventeen", "eighteen", "nineteen"});
constexpr auto kTens = std::to_array<std::string_view>(
    {"", "", "twenty", "thirty", "forty", "fifty", "sixty", "seventy", "eighty", "ninety"});
// BOUND: an Amount has at most 39 digits.
constexpr auto kThousands = std::to_array<std::string_view>(
    {"", "thousand", "million", "billion", "trillion", "quadrillion", "quintillion", "sextillion",
     "septillion", "octillion", "nonillion", "decillion", "undecillion"});
constexpr auto kCapitalDigits =
    std::to_array<std::string_view>({"零", "壹", "贰", "叁", "肆", "伍", "陆", "柒", "捌", "玖"});

using numerals::has_only_digits;
using numerals::split_at_point;
using numerals::with_thousands;
using numerals::without_leading_zeros;

std::size_t digit_value(char digit) { return static_cast<std::size_t>(digit - '0'); }

std::string english_number(std::string_view digits) {
    digits = without_leading_zeros(digits);
    if (digits.size() <= 2) {
        const std::size_t tens = digits.size() == 2 ? digit_value(digits.front()) : 0;
        const std::size_t ones = digit_value(digits.back());
        if (tens < 2) {
            return std::string(kSmallNumbers[tens * 10 + ones]);
        }
        std::string text(kTens[tens]);
        return ones == 0 ? text : text.append("-").append(kSmallNumbers[ones]);
    }
    const std::size_t scale = (digits.size() - 1) / 3;
    const std::size_t head = scale == 0 ? 1 : digits.size() - scale * 3;
    std::string text = english_number(digits.substr(0, head));
    text.append(" ").append(scale == 0 ? "hundred" : kThousands[scale]);
    const std::string_view rest = without_leading_zeros(digits.substr(head));
    return rest == "0" ? text : text.append(" ").append(english_number(rest));
}

// `digits` has no leading zero.
std::string capital_number(std::string_view digits) {
    constexpr auto kUnits = std::to_array<std::pair<std::size_t, std::string_view>>(
        {{8, "亿"}, {4, "万"}, {3, "仟"}, {2, "佰"}, {1, "拾"}});
    for (const auto& [zeros, unit] : kUnits) {
        if (digits.size() > zeros) {
            const std::size_t head = digits.size() - zeros;
            std::string text = capital_number(digits.substr(0, head)).append(unit);
            if (const auto rest = without_leading_zeros(digits.substr(head)); rest != "0") {
                text.append(rest.size() < zeros ? "零" : "").append(capital_number(rest));
            }
            return text;
        }
    }
    return std::string(kCapitalDigits[digit_value(digits.front())]);
}

std::string capital_yuan(const std::string& yuan, char jiao, char fen) {
    std::string text = "人民币";
    if (yuan != "0" || (jiao == '0' && fen == '0')) {
        text.append(capital_number(yuan)).append(jiao == '0' && fen != '0' ? "元零" : "元");
    }
    if (jiao != '0') {
        text.append(kCapitalDigits[digit_value(jiao)]).append("角");
    }
    return fen == '0' ? text.append("整")
                      : text.append(kCapitalDigits[digit_value(fen)]).append("分");
}

std::string english_yuan(const std::string& yuan, const std::string& fen) {
    if (fen == "00") {
        return english_number(yuan) + " yuan";
    }
    return (yuan == "0" ? "" : english_number(yuan) + " yuan and ") + english_number(fen) + " fen";
}

}  // namespace

std::string decimal_text(std::string_view minor_units, unsigned exponent) {
    return numerals::decimal(minor_units, exponent);
}

Result<Amount> parse_decimal(std::string_view text, unsigned exponent) {
    const auto point = text.find('.');
    const std::string_view whole = text.substr(0, point);
    const std::string_view fraction = point == std::string_view::npos ? "" : text.substr(point + 1);
    std::string digits(whole);
    std::erase(digits, ',');
    // A comma anywhere else may be meant as the decimal sign.
    if (!has_only_digits(digits) ||
        (point != std::string_view::npos && !has_only_digits(fraction)) ||
        (digits != whole && with_thousands(without_leading_zeros(digits)) != whole)) {
        return fail(Code::kBadAmount, fmt::format("'{0}' is not a number such as 12,500.00", text));
    }
    if (fraction.size() > exponent) {
        return fail(Code::kBadAmount,
                    fmt::format("'{0}' has more than {1} decimals", text, exponent));
    }
    digits.append(fraction).append(exponent - fraction.size(), '0');
    return Amount::parse(without_leading_zeros(digits));
}

std::string amount_in_words(Amount amount, std::string_view currency, unsigned exponent,
                            bool chinese) {
    auto [whole, fraction] = split_at_point(amount.to_string(), exponent);
    if (currency == "CNY" && exponent == 2) {
        return chinese ? capital_yuan(whole, fraction[0], fraction[1])
                       : english_yuan(whole, fraction);
    }
    fraction.erase(fraction.find_last_not_of('0') + 1);
    std::string text = chinese ? capital_number(whole) : english_number(whole);
    if (!fraction.empty()) {
        text += chinese ? "点" : " point";
    }
    for (const char digit : fraction) {
        const std::size_t value = digit_value(digit);
        text.append(chinese ? "" : " ")
            .append(chinese ? kCapitalDigits[value] : kSmallNumbers[value]);
    }
    return text.append(" ").append(currency);
}

}  // namespace sanquan::inline support
