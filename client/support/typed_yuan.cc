#include "client/support/typed_yuan.h"

#include <cstddef>
#include <string_view>

#include "client/support/money_text.h"

namespace sanquan::inline support {
namespace {

// More than any price has, that of a call included.
constexpr unsigned kTypedYuanDecimals = 12;
constexpr unsigned kZerosOfWan = 4;

// A Chinese keyboard may type these characters in full width.
std::string with_narrow_digits(std::string text) {
    constexpr std::string_view kWide = "０１２３４５６７８９．，\u3000";
    constexpr std::string_view kNarrow = "0123456789., ";
    constexpr std::size_t kWideBytes = kWide.size() / kNarrow.size();
    for (std::size_t i = 0; i < kNarrow.size(); ++i) {
        const std::string_view wide = kWide.substr(i * kWideBytes, kWideBytes);
        for (auto at = text.find(wide); at != std::string::npos; at = text.find(wide, at)) {
            text.replace(at, kWideBytes, 1, kNarrow[i]);
        }
    }
    return text;
}

}  // namespace

std::string with_currency_code(const std::string& typed) {
    const std::string text = with_narrow_digits(typed);
    const std::size_t first = text.find_first_of("0123456789");
    if (first == std::string::npos) {
        return typed;
    }
    const std::size_t end = text.find_last_of("0123456789") + 1;
    std::string sign = text.substr(0, first);
    std::string unit = text.substr(end);
    std::erase(sign, ' ');
    std::erase(unit, ' ');
    const bool has_sign = sign == "¥" || sign == "￥" || sign == "人民币";
    const bool has_unit = unit == "元" || unit == "万元" || unit == "yuan";
    const bool is_yuan =
        has_sign ? has_unit || unit.empty() || unit == "万" : has_unit && sign.empty();
    const auto scaled =
        parse_decimal(text.substr(first, end - first),
                      kTypedYuanDecimals + (unit.starts_with("万") ? kZerosOfWan : 0));
    return is_yuan && scaled ? decimal_text(scaled->to_string(), kTypedYuanDecimals) + ":CNY"
                             : typed;
}

}  // namespace sanquan::inline support
