#include "ledger/display/numerals.h"

#include <algorithm>
#include <cstddef>

namespace sanquan::numerals {

// ISO 4217 has no currency with more decimals. Test money has 18.
constexpr unsigned kPaddedDecimalsMax = 4;

bool has_only_digits(std::string_view text) {
    return !text.empty() && text.find_first_not_of("0123456789") == std::string_view::npos;
}

std::string_view without_leading_zeros(std::string_view digits) {
    return digits.substr(std::min(digits.find_first_not_of('0'), digits.size() - 1));
}

std::pair<std::string, std::string> split_at_point(std::string_view minor_units,
                                                   unsigned exponent) {
    const std::string digits = std::string(exponent + 1, '0').append(minor_units);
    const std::size_t point = digits.size() - exponent;
    return {std::string(without_leading_zeros(std::string_view(digits).substr(0, point))),
            digits.substr(point)};
}

std::string with_thousands(std::string_view digits) {
    std::string text;
    for (std::size_t i = 0; i < digits.size(); ++i) {
        text.append(i > 0 && (digits.size() - i) % 3 == 0 ? "," : "").push_back(digits[i]);
    }
    return text;
}

std::string decimal(std::string_view minor_units, unsigned exponent) {
    const std::size_t sign = minor_units.starts_with('-') || minor_units.starts_with('+') ? 1 : 0;
    if (!has_only_digits(minor_units.substr(sign))) {
        return std::string(minor_units);
    }
    auto [whole, fraction] = split_at_point(minor_units.substr(sign), exponent);
    while (exponent > kPaddedDecimalsMax && fraction.size() > 2 && fraction.back() == '0') {
        fraction.pop_back();
    }
    return std::string(minor_units.substr(0, sign))
        .append(with_thousands(whole))
        .append(fraction.empty() ? "" : ".")
        .append(fraction);
}

}  // namespace sanquan::numerals
