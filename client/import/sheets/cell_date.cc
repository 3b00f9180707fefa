// Reads the dates of cell_values.h.
#include <algorithm>
#include <array>
#include <chrono>
#include <optional>
#include <vector>

#include "client/import/sheets/cell_values.h"
#include "ledger/base/number.h"

namespace sanquan::imports {
namespace {

constexpr std::size_t kDateBytesMax = 80;
constexpr std::array<std::string_view, 12> kMonthNames = {"JAN", "FEB", "MAR", "APR", "MAY", "JUN",
                                                          "JUL", "AUG", "SEP", "OCT", "NOV", "DEC"};
constexpr std::array<std::string_view, 11> kChineseDigits = {"〇", "一", "二", "三", "四", "五",
                                                             "六", "七", "八", "九", "零"};

// 二〇二六年十二月二十日 becomes 2026年12月20日.
std::string with_arabic_digits(std::string text) {
    for (std::size_t digit = 0; digit < kChineseDigits.size(); ++digit) {
        const std::string_view word = kChineseDigits[digit];
        for (auto at = text.find(word); at != std::string::npos; at = text.find(word)) {
            text.replace(at, word.size(), 1, kCellDigits[digit % 10]);
        }
    }
    const std::string_view ten = "十";
    const auto is_digit = [&](std::size_t at) {
        return at < text.size() && text[at] >= '0' && text[at] <= '9';
    };
    for (auto at = text.find(ten); at != std::string::npos; at = text.find(ten)) {
        text.replace(at, ten.size(),
                     std::string(at > 0 && is_digit(at - 1) ? "" : "1")
                         .append(is_digit(at + ten.size()) ? "" : "0"));
    }
    return text;
}

// The runs of digits before the time of day.
std::vector<std::string> date_parts(const std::string& text) {
    std::vector<std::string> parts;
    for (auto at = text.find_first_of(kCellDigits); at != std::string::npos;) {
        const std::size_t end = std::min(text.find_first_not_of(kCellDigits, at), text.size());
        if (text[end] == ':') {
            break;
        }
        parts.push_back(text.substr(at, end - at));
        at = text.find_first_of(kCellDigits, end);
    }
    if (!parts.empty() && (parts[0].size() == 8 || parts[0].size() == 14)) {
        return {parts[0].substr(0, 4), parts[0].substr(4, 2), parts[0].substr(6, 2)};
    }
    return parts;
}

std::optional<std::string> calendar_date(const std::string& year, const std::string& month,
                                         const std::string& day) {
    if (year.size() != 4 || year < "1970" || month.size() > 2 || day.size() > 2) {
        return std::nullopt;
    }
    if (!(std::chrono::year(std::stoi(year)) / std::stoi(month) / std::stoi(day)).ok()) {
        return std::nullopt;
    }
    return year + (month.size() == 1 ? "-0" : "-") + month + (day.size() == 1 ? "-0" : "-") + day;
}

}  // namespace

Result<std::string> read_cell_date(std::string_view text, DateOrder order,
                                   const Language& language) {
    const std::string plain = with_arabic_digits(upper_cell(text).substr(0, kDateBytesMax));
    std::vector<std::string> parts = date_parts(plain);
    for (std::size_t month = 0; month < kMonthNames.size() && parts.size() == 2; ++month) {
        if (plain.find(kMonthNames[month]) != std::string::npos) {
            parts.insert(parts.begin() + 1, std::to_string(month + 1));
            order = DateOrder::kDayFirst;
        }
    }
    std::optional<std::string> date;
    if (parts.size() >= 3 && parts[0].size() == 4) {
        date = calendar_date(parts[0], parts[1], parts[2]);
    } else if (parts.size() >= 3) {
        if (parts[2].size() == 2 && order != DateOrder::kUnknown &&
            plain.find("年") == std::string::npos) {
            parts[2] = std::string("20").append(parts[2]);
        }
        if (order == DateOrder::kUnknown && plain.starts_with(parts[0] + '.')) {
            order = DateOrder::kDayFirst;  // the convention wherever dates have dots
        }
        const auto day_first = calendar_date(parts[2], parts[1], parts[0]);
        const auto month_first = calendar_date(parts[2], parts[0], parts[1]);
        if (order == DateOrder::kUnknown && day_first && month_first && day_first != month_first) {
            return fail(Code::kBadRequest,
                        language.say(
                            "ambiguous: day or month may come first; give --date-order dmy or "
                            "--date-order mdy",
                            "有歧义：无法区分日和月；请指定 --date-order dmy 或 --date-order mdy"));
        }
        date = order == DateOrder::kMonthFirst || (order == DateOrder::kUnknown && !day_first)
                   ? month_first
                   : day_first;
    }
    if (!date) {
        return fail(
            Code::kBadRequest,
            language.say("not a valid date with a four-digit year; write it like 2026-12-01",
                         "不是含四位年份的有效日期；请写成 2026-12-01 的形式"));
    }
    return *date;
}

std::optional<int> read_second_of_day(std::string_view text) {
    std::string plain = upper_cell(text).substr(0, kDateBytesMax);
    if (plain.size() == 14 && plain.find_first_not_of(kCellDigits) == std::string::npos) {
        plain.insert(12, ":").insert(10, ":").erase(0, 8);
    }
    const std::size_t colon = plain.find(':');
    if (colon == std::string::npos || colon == 0) {
        return std::nullopt;
    }
    const std::size_t start = plain.find_last_not_of(kCellDigits, colon - 1) + 1;
    const auto hour = parse_whole<int>(plain.substr(start, colon - start));
    const auto minute = parse_whole<int>(plain.substr(colon + 1, 2));
    if (!hour || !minute || *hour > 24) {
        return std::nullopt;
    }
    const bool has_second = plain.find(':', colon + 1) == colon + 3;
    const int second = has_second ? parse_whole<int>(plain.substr(colon + 4, 2)).value_or(0) : 0;
    const auto says = [&](const char* word) { return plain.find(word) != std::string::npos; };
    const int afternoon = says("PM") || says("下午") ? 12 : 0;
    const int hours =
        afternoon > 0 || says("AM") || says("上午") ? (*hour % 12) + afternoon : *hour;
    return (hours * 3600) + (*minute * 60) + second;
}

}  // namespace sanquan::imports
