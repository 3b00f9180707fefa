#include "client/books/invoice_values.h"

#include "client/import/sheets/cell_values.h"
#include "client/support/visible.h"
#include "ledger/base/number.h"

namespace sanquan::books {

Result<std::string> read_month(std::string_view typed, const Language& language) {
    constexpr std::size_t kMonthLength = 7;
    constexpr std::size_t kShortLength = 6;
    std::string text = imports::plain_cell(typed);
    const std::size_t digits = text.find_first_not_of(imports::kCellDigits);
    if (digits == std::string::npos && text.size() == kShortLength) {
        text += "01";
    } else if (text.ends_with("月")) {
        text += "1日";
    } else if (digits == 4 && text.size() <= kMonthLength && !text.ends_with(".1")) {
        // 2026.1 is left out, because a spreadsheet makes that of October too.
        text += std::string{text[digits], '1'};
    } else if (digits == 0 && text.size() == kShortLength && text[3] == '-') {
        text = "1 " + text.substr(0, 3) + " 20" + text.substr(4);  // Excel's Dec-26
    } else if (digits == 0) {
        text = "1 " + text;
    }
    const auto day = imports::read_cell_date(text, imports::DateOrder::kUnknown, language);
    if (!day) {
        return fail(Code::kBadRequest,
                    language.say("'{0}' is not a month; write it as 2026-12",
                                 "“{0}”不是月份；请写作 2026-12", visible(typed)));
    }
    return day->substr(0, kMonthLength);
}

std::string month_before(const std::string& month) {
    const int year = parse_whole<int>(month.substr(0, 4)).value_or(0);
    const int number = parse_whole<int>(month.substr(5)).value_or(0);
    return number == 1 ? fmt::format("{}-12", year - 1) : fmt::format("{}-{:02}", year, number - 1);
}

Result<std::string> read_invoice_number(std::string_view typed, const Language& language) {
    constexpr std::size_t kLengthMax = 40;
    std::string number = imports::upper_cell(typed);
    if (number.starts_with("NO.")) {
        number.erase(0, 3);
    }
    std::erase(number, ' ');
    // Two numbers in one cell would otherwise pass for a long one.
    constexpr std::size_t kDigitsMax = 20;
    const bool is_digits = number.find_first_not_of(imports::kCellDigits) == std::string::npos;
    if (number.size() > (is_digits ? kDigitsMax : kLengthMax) ||
        number.find_first_of(imports::kCellDigits) == std::string::npos ||
        number.find_first_not_of("0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ-") != std::string::npos) {
        return fail(
            Code::kBadInvoice,
            language.say("'{0}' is not the number of one invoice, such as 26532000000012345678",
                         "“{0}”不是单张发票的号码（如 26532000000012345678）", visible(typed)));
    }
    return number;
}

}  // namespace sanquan::books
