#include "client/import/trades/damaged_references.h"

#include <fmt/core.h>
#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <optional>
#include <string_view>

#include "client/import/sheets/cell_faults.h"
#include "client/import/sheets/cell_values.h"
#include "client/import/sheets/heading_parts.h"
#include "client/import/trades/cell_words.h"
#include "ledger/base/limits.h"
#include "ledger/base/number.h"
#include "ledger/crypto/digest.h"
#include "ledger/model/references.h"

namespace sanquan::imports {
namespace {

constexpr std::size_t kDigitsKept = 15;
constexpr int kScientificFromDigits = 12;
constexpr int kSerialDayOf1970 = 25'569;
constexpr int kSerialDayOf2100 = 73'051;

// The number 0.DIGITS times ten to the power of `magnitude`.
struct ReferenceNumber {
    std::string digits;
    int magnitude = 0;

    [[nodiscard]] std::string value() const {
        const std::string kept = digits.substr(0, digits.find_last_not_of('0') + 1);
        return fmt::format("number {} {}", kept, kept.empty() ? 0 : magnitude);
    }

    [[nodiscard]] ReferenceNumber rounded(std::size_t count) const {
        ReferenceNumber result{digits.substr(0, count), magnitude};
        if (count >= digits.size() || digits[count] < '5') {
            return result;
        }
        result.digits.erase(result.digits.find_last_not_of('9') + 1);
        if (result.digits.empty()) {
            return {"1", magnitude + 1};
        }
        ++result.digits.back();
        return result;
    }
};

std::optional<ReferenceNumber> reference_number(std::string text) {
    std::erase_if(text, [](char c) { return c == ',' || c == '+'; });
    const std::size_t e = text.find('E');
    std::string digits = text.substr(0, e);
    const std::size_t point = std::min(digits.find('.'), digits.size());
    digits.erase(point, 1);
    const std::string power = e == std::string::npos ? "0" : text.substr(e + 1);
    const bool is_small = power.starts_with('-');
    const std::string places = power.substr(is_small ? 1 : 0);
    if (digits.empty() || places.empty() || places.size() > 3 ||
        (digits + places).find_first_not_of(kCellDigits) != std::string::npos) {
        return std::nullopt;
    }
    const std::size_t zeros = std::min(digits.find_first_not_of('0'), digits.size());
    return ReferenceNumber{digits.substr(zeros), static_cast<int>(point) - static_cast<int>(zeros) +
                                                     (is_small ? -1 : 1) * std::stoi(places)};
}

// The two or three numbers of something like a date, with years in two digits; empty for anything else.
std::vector<int> date_numbers(const std::string& reference) {
    std::string text = without_words(upper_cell(reference), "年|月|日|-|/");
    int month = 0;
    for (const std::string_view name :
         {"JANUARY", "FEBRUARY", "MARCH", "APRIL", "MAY", "JUNE", "JULY", "AUGUST", "SEPTEMBER",
          "OCTOBER", "NOVEMBER", "DECEMBER"}) {
        ++month;
        if (const auto at = text.find(name.substr(0, 3)); at != std::string::npos) {
            const std::size_t size = text.find_first_of("0123456789 ", at) - at;
            if (name.starts_with(text.substr(at, size))) {
                text.replace(at, size, fmt::format(" {} ", month));
            }
        }
    }
    if (text.find_first_not_of("0123456789 ") != std::string::npos) {
        return {};
    }
    std::vector<int> numbers;
    for (auto at = text.find_first_not_of(' '); at != std::string::npos;) {
        const std::string digits = text.substr(at, text.find(' ', at) - at);
        const int number = digits.size() <= 4 ? std::stoi(digits) : -1;
        if (number < 0 || (number > 99 && number < 1900)) {
            return {};
        }
        numbers.push_back(number % 100);
        at = text.find_first_not_of(' ', at + digits.size());
    }
    const bool has_month = std::ranges::any_of(numbers, [](int n) { return n >= 1 && n <= 12; });
    return has_month && (numbers.size() == 2 || numbers.size() == 3) ? numbers : std::vector<int>();
}

// The order of day, month and year depends on the program's language, so it does not count.
std::string date_value(std::vector<int> numbers) {
    std::ranges::sort(numbers);
    return fmt::format("date {}", fmt::join(numbers, " "));
}

// A program adds the year or the day that was not typed, and Chinese dates reach the ledger as digests.
void add_date_forms(std::vector<int> numbers, std::vector<std::string>& forms) {
    forms.push_back(date_value(numbers));
    std::ranges::sort(numbers);
    do {
        if (numbers.size() == 3) {
            forms.push_back(date_value({numbers[0], numbers[1]}));
            forms.push_back(ledger_reference(
                fmt::format("20{:02}年{}月{}日", numbers[0], numbers[1], numbers[2])));
        }
        forms.push_back(ledger_reference(fmt::format("{}月{}日", numbers[0], numbers[1])));
        forms.push_back(ledger_reference(fmt::format("20{:02}年{}月", numbers[0], numbers[1])));
    } while (std::ranges::next_permutation(numbers).found);
}

// A date whose cell lost its format shows as the number of days since 1900.
void add_serial_date_forms(const std::string& reference, std::vector<std::string>& forms) {
    const int serial = parse_whole<int>(reference).value_or(0);
    if (serial < kSerialDayOf1970 || serial >= kSerialDayOf2100) {
        return;
    }
    const std::chrono::year_month_day date{
        std::chrono::sys_days(std::chrono::days(serial - kSerialDayOf1970))};
    const int year = static_cast<int>(date.year()) % 100;
    const auto month = static_cast<int>(static_cast<unsigned>(date.month()));
    const auto day = static_cast<int>(static_cast<unsigned>(date.day()));
    forms.insert(forms.end(), {date_value({year, month, day}), date_value({month, day}),
                               date_value({year, month})});
}

}  // namespace

std::string reference_digest(const std::string& content) {
    return hash(HashAlgorithm::kSha256, {content}).hex().substr(0, 32);
}

std::string ledger_reference(const std::string& text) {
    const bool fits = text.size() <= limits::kReferenceBytesMax &&
                      std::ranges::all_of(text, [](char c) { return c > ' ' && c <= '~'; });
    return fits ? text : references::imported_sale(reference_digest(text));
}

ReferenceForms reference_forms(const std::string& reference) {
    // The ledger may hold only the digest of a reference, so its usual spellings are tried.
    ReferenceForms forms{simplified_cell(ledger_reference(reference)), {}};
    if (ledger_reference(reference) != reference) {
        forms.damaged = {ledger_reference(upper_cell(reference)),
                         ledger_reference(simplified_cell(reference))};
    }
    if (reference.size() > limits::kReferenceBytesMax) {
        return forms;
    }
    if (const auto number = reference_number(upper_cell(reference))) {
        forms.value = number->value();
        if (number->magnitude >= kScientificFromDigits || number->digits.size() > kDigitsKept) {
            // Scientific notation shows six digits by default, and three in the format of that name.
            forms.damaged = {
                ReferenceNumber{number->digits.substr(0, kDigitsKept), number->magnitude}.value(),
                number->rounded(kDigitsKept).value(), number->rounded(6).value(),
                number->rounded(3).value()};
        }
        add_serial_date_forms(reference, forms.damaged);
    } else if (const auto numbers = date_numbers(reference); !numbers.empty()) {
        forms.value = date_value(numbers);
        add_date_forms(numbers, forms.damaged);
    }
    return forms;
}

bool looks_damaged(const std::string& reference) {
    if (is_rounded_code(reference)) {
        return true;
    }
    if (reference.size() > limits::kReferenceBytesMax) {
        return false;
    }
    const std::size_t numbers = date_numbers(reference).size();
    const bool has_month_name = reference.find_first_not_of("0123456789-/") != std::string::npos;
    return (numbers > 0 && has_month_name) ||
           (numbers == 3 && read_cell_date(reference, DateOrder::kUnknown, {}));
}

}  // namespace sanquan::imports
