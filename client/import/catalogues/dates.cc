// Reads the dates of vocabulary.h.
#include <algorithm>
#include <chrono>

#include "client/import/catalogues/text.h"
#include "client/import/catalogues/vocabulary.h"
#include "ledger/model/dataset_rules.h"

namespace sanquan::imports::forms {
namespace {

namespace chrono = std::chrono;

// Empty if the calendar has no such date.
std::string joined_date(const std::vector<std::string>& parts) {
    std::string date;
    for (const std::string& part : parts) {
        date.append(date.empty() ? "" : part.size() == 1 ? "-0" : "-").append(part);
    }
    return is_dataset_date(date) ? date : "";
}

std::string day_text(const chrono::year_month_day& day) {
    return joined_date({std::to_string(int{day.year()}), std::to_string(unsigned{day.month()}),
                        std::to_string(unsigned{day.day()})});
}

// From the digits of 2024-031, or of 2024-W05-3. A week belongs to the year of its Thursday.
std::string counted_date(const std::string& digits, bool is_week) {
    const chrono::year year(std::stoi(digits.substr(0, 4)));
    const int count = std::stoi(digits.substr(4, is_week ? 2 : 3)) - 1;
    const chrono::sys_days day =
        is_week ? chrono::sys_days(year / 1 / chrono::Thursday[1]) + chrono::days(7 * count)
                : chrono::sys_days(year / 1 / 1) + chrono::days(count);
    const int weekday = !is_week ? 4 : digits.size() > 6 ? digits[6] - '0' : 1;
    return chrono::year_month_day(day).year() == year && weekday >= 1 && weekday <= 7
               ? day_text(day + chrono::days(weekday - 4))
               : "";
}

}  // namespace

std::string usual_date(std::string_view text, DateOrder order) {
    if (is_dataset_date(text)) {
        return std::string(text.substr(0, 10));
    }
    const std::string plain = upper_cell(text);
    if (const std::size_t slash = plain.find('/');
        slash != kNowhere && slash >= 7 && is_dataset_date(plain.substr(slash + 1))) {
        return plain.substr(slash + 1, 10);  // the end of an interval
    }
    const std::string day =
        plain.substr(0, plain.find_first_of(plain.find(':') == kNowhere ? "TZ" : "TZ +"));
    std::string shape = day;
    std::ranges::replace_if(shape, [](char c) { return c >= '0' && c <= '9'; }, '9');
    std::string digits = day;
    std::erase_if(digits, [](char c) { return c < '0' || c > '9'; });
    if (is_among(shape, {"9999-999", "9999999", "9999-W99", "9999W99", "9999-W99-9", "9999W999"})) {
        return counted_date(digits, shape.find('W') != kNowhere);
    }
    if (shape == "99999999") {
        return joined_date({day.substr(0, 4), day.substr(4, 2), day.substr(6)});
    }
    if (is_among(shape, {"9999999999", "9999999999999"}) && day.starts_with('1')) {  // Unix time
        return day_text(chrono::sys_days(chrono::days(std::stoll(day.substr(0, 10)) / 86'400)));
    }
    const auto parts = split(day, {"-", "/", ".", "年", "月", "日"});
    if (std::string date = joined_date(parts);
        !date.empty() && (parts.size() == 3 || day == plain)) {
        return date;
    }
    return read_cell_date(text, order, {}).value_or("");
}

}  // namespace sanquan::imports::forms
