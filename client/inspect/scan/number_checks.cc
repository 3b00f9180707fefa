#include "client/inspect/scan/number_checks.h"

#include <array>

#include "client/inspect/scan/cell_type.h"

namespace sanquan::inspect {

Likeness check_id_number(std::string_view digits) {
    if (digits.size() != 15 && digits.size() != 18) {
        return Likeness::kNone;
    }
    const auto part = [&](std::size_t at, std::size_t length) {
        return value_of_digits(digits.substr(at, length));
    };
    // The last province of each region; only Chongqing's code ends in 0.
    constexpr std::array kLastProvince = {0, 15, 23, 37, 46, 54, 65, 71, 83, 0};
    const int province = part(0, 2);
    if (province > kLastProvince[static_cast<std::size_t>(province / 10)] ||
        (province % 10 == 0 && province != 50)) {
        return Likeness::kNone;
    }
    if (digits.size() == 15) {
        return is_month_and_day(part(8, 2), part(10, 2)) ? Likeness::kWeak : Likeness::kNone;
    }
    if (part(6, 4) < 1900 || part(6, 4) > 2099 || !is_month_and_day(part(10, 2), part(12, 2))) {
        return Likeness::kNone;
    }
    int sum = 0;
    for (const char digit : digits) {
        sum = sum * 2 + (ascii_lower(digit) == 'x' ? 10 : digit - '0');
    }
    if (sum % 11 == 1) {
        return Likeness::kStrong;
    }
    // Excel keeps 15 digits, which still give the county and the birthday.
    return digits.ends_with("000") ? Likeness::kWeak : Likeness::kNone;
}

Likeness check_mobile(std::string_view digits) {
    if (digits.size() != 11 || digits[0] != '1' || digits[1] < '3') {
        return Likeness::kNone;
    }
    return digits.ends_with("00000") ? Likeness::kWeak : Likeness::kStrong;
}

Likeness check_bank_card(std::string_view digits) {
    const int prefix = value_of_digits(digits.substr(0, 2));
    const bool has_issuer =
        digits.size() == 15
            ? prefix == 34 || prefix == 37
            : digits.size() >= 16 && (prefix == 35 || (prefix >= 40 && prefix <= 55) ||
                                      (prefix >= 60 && prefix <= 65) || prefix == 95 ||
                                      (digits.size() == 16 && prefix >= 22 && prefix <= 27));
    if (!has_issuer || digits.back() == 'x') {
        return Likeness::kNone;
    }
    int sum = 0;
    for (std::size_t i = 0; i < digits.size(); ++i) {
        const int term = (digits[digits.size() - 1 - i] - '0') * (i % 2 == 0 ? 1 : 2);
        sum += term > 9 ? term - 9 : term;
    }
    return sum % 10 == 0 ? Likeness::kWeak : Likeness::kNone;
}

}  // namespace sanquan::inspect
