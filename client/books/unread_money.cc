#include "client/books/unread_money.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <sstream>
#include <utility>
#include <vector>

#include "client/import/sheets/cell_values.h"
#include "client/import/sheets/heading_parts.h"
#include "client/import/trades/cell_words.h"
#include "client/support/money_text.h"
#include "ledger/display/word_tables.h"

namespace sanquan::books {
namespace {

// A run of this many digits is a date or a code, unless its heading speaks of money.
constexpr std::size_t kCodeDigitsLeast = 8;

const std::vector<std::string>& invoice_words(std::string_view kind) {
    static const auto kWords = [] {
        std::map<std::string, std::vector<std::string>> lists;
        for (const WordRow& row : word_rows("invoice_headings")) {
            std::istringstream words{std::string(row[1])};
            for (std::string word; words >> word;) {
                lists[std::string(row[0])].push_back(word);
            }
        }
        return lists;
    }();
    return kWords.at(std::string(kind));
}

// "1,200.50" becomes "1200.5", so that equal sums have equal texts.
std::string bare_sum(std::string_view cell) {
    std::string sum = imports::without_words(imports::simplified_cell(cell), "¥|￥|元|cny|rmb|,|-");
    std::erase(sum, ' ');
    if (sum.find('.') != std::string::npos) {
        sum.erase(sum.find_last_not_of('0') + 1);
        sum.erase(sum.find_last_not_of('.') + 1);
    }
    return sum;
}

// The fen of 贰佰壹拾贰元伍角. Other characters are passed over.
std::uint64_t fen_in_capitals(std::string_view text) {
    constexpr std::array kCapitals{"壹|一", "贰|二|两", "叁|三", "肆|四", "伍|五",
                                   "陆|六", "柒|七",    "捌|八", "玖|九"};
    constexpr std::array kPlaces{"分", "角", "元|圆", "拾|十", "佰|百", "仟|千"};
    std::uint64_t fen = 0;
    std::uint64_t digit = 0;
    for (; !text.empty(); text.remove_prefix(1)) {
        const std::string_view one = text.substr(0, std::string_view("元").size());
        for (std::size_t i = 0; i < kCapitals.size(); ++i) {
            digit = imports::is_one_of(one, kCapitals.at(i)) ? i + 1 : digit;
        }
        if (digit == 0 && imports::is_one_of(one, "拾|十")) {
            digit = 1;
        }
        std::uint64_t worth = 1;
        for (const char* place : kPlaces) {
            fen += imports::is_one_of(one, place) ? std::exchange(digit, 0) * worth : 0;
            worth *= 10;
        }
        if (one == "万") {
            fen = (fen + std::exchange(digit, 0) * 100) * 10'000;
        }
    }
    return fen;
}

struct CellNumber {
    std::string_view before;
    std::string_view digits;  // with the points and commas between them
    std::string_view after;

    [[nodiscard]] bool has_yuan() const {
        return before.ends_with("¥") || before.ends_with("￥") || after.starts_with("元") ||
               after.starts_with("万");
    }

    [[nodiscard]] bool has_cents() const {
        return digits.size() > 3 && digits.find('.') == digits.size() - 3 &&
               !after.starts_with('%');
    }

    [[nodiscard]] bool is_year_or_month() const {
        const std::string_view whole = digits.substr(0, digits.find('.'));
        return (whole.starts_with("20") && (whole.size() == 4 || whole.size() == 6) &&
                !digits.ends_with(".00")) ||
               digits.size() == 1 || imports::is_one_of(digits, "10|11|12");
    }

    [[nodiscard]] bool is_code_or_date() const {
        if (digits.find_first_of(".,") != std::string_view::npos) {
            return std::ranges::count(digits, '.') == 2 &&
                   digits.find(',') == std::string_view::npos;
        }
        return digits.size() >= kCodeDigitsLeast || digits.starts_with('0') ||
               (before.size() > 1 && before.ends_with('-')) || after.starts_with("年") ||
               after.starts_with("月");
    }
};

std::vector<CellNumber> numbers_of_cell(std::string_view cell) {
    std::vector<CellNumber> numbers;
    for (auto at = cell.find_first_of(imports::kCellDigits); at != std::string_view::npos;) {
        const auto end = std::min(cell.find_first_not_of("0123456789.,'", at), cell.size());
        numbers.push_back({cell.substr(0, at), cell.substr(at, end - at), cell.substr(end)});
        at = cell.find_first_of(imports::kCellDigits, end);
    }
    return numbers;
}

bool has_doubtful_number(const UnreadCell& unread, bool has_amount) {
    const auto says = [&](std::string_view kind) { return heading_has(unread.heading, kind); };
    std::string cell = imports::simplified_cell(unread.text);
    std::erase(cell, ' ');
    const auto numbers = numbers_of_cell(cell);
    const bool is_lone = numbers.size() == 1 && !numbers.front().is_code_or_date();
    if (says("money-words") || (has_amount && is_lone && says("rate-words"))) {
        return true;
    }
    if (says("measure-words") || cell.ends_with('%') ||
        (is_lone && says("calendar-words") && numbers.front().is_year_or_month())) {
        return false;
    }
    if (std::ranges::any_of(numbers, [](const CellNumber& one) {
            return one.has_yuan() || (one.has_cents() && !one.is_year_or_month());
        })) {
        return true;
    }
    return !says("count-words") &&
           (!currency_named(unread.text).empty() ||
            (is_lone && !(says("text-words") && imports::has_letters(cell))));
}

}  // namespace

bool cell_says(std::string_view cell, std::string_view kind) {
    std::string word = imports::simplified_cell(cell);
    std::erase_if(word, [](char one) {
        return one == ' ' || one == '-' || one == '_' || one == '(' || one == ')';
    });
    return std::ranges::count(invoice_words(kind), word) > 0;
}

bool heading_has(std::string_view heading, std::string_view kind) {
    const std::string plain = imports::simplified_cell(heading);
    return std::ranges::any_of(invoice_words(kind), [&](const std::string& word) {
        return imports::mentions(plain, word);
    });
}

std::string currency_named(std::string_view text) {
    const std::string plain = imports::simplified_cell(text);
    for (const std::string& entry : invoice_words("currency-words")) {
        if (imports::mentions(plain, entry.substr(0, entry.find('=')))) {
            return imports::upper_cell(entry.substr(entry.size() - 3));
        }
    }
    return {};
}

bool UnreadCell::casts_doubt_on(std::string_view amount) const {
    const std::string cell = imports::simplified_cell(text);
    if (cell.find_first_of("123456789") != std::string::npos) {
        return bare_sum(cell) != bare_sum(amount) && has_doubtful_number(*this, !amount.empty());
    }
    // 陆元 and 三元 may be names.
    const bool is_sum = imports::mentions(
        cell, heading_has(heading, "text-words") ? "元整|圆整|拾|佰|仟" : "元|圆|角|拾|佰|仟");
    const std::uint64_t fen = is_sum ? fen_in_capitals(cell) : 0;
    return fen != 0 && bare_sum(decimal_text(std::to_string(fen), 2)) != bare_sum(amount);
}

}  // namespace sanquan::books
