#include "client/bank/statements/cells.h"

#include <algorithm>
#include <array>
#include <utility>

#include "client/import/sheets/cell_faults.h"
#include "client/import/sheets/heading_parts.h"
#include "client/support/money_text.h"
#include "ledger/base/number.h"

namespace sanquan::bank::statements {
namespace {

// BOUND: sums and differences of such amounts fit 64 bits.
constexpr std::int64_t kMinorUnitsMax = 100'000'000'000'000'000;
constexpr std::size_t kExcerptBytes = 90;

constexpr auto kCurrencyWords = std::to_array<std::pair<std::string_view, std::string_view>>(
    {{"人民币", "CNY"},   {"cny", "CNY"},      {"rmb", "CNY"},      {"cnh", "CNY"},
     {"renminbi", "CNY"}, {"yuan", "CNY"},     {"美元", "USD"},     {"usd", "USD"},
     {"us$", "USD"},      {"港币", "HKD"},     {"港元", "HKD"},     {"hkd", "HKD"},
     {"hk$", "HKD"},      {"欧元", "EUR"},     {"eur", "EUR"},      {"€", "EUR"},
     {"英镑", "GBP"},     {"gbp", "GBP"},      {"£", "GBP"},        {"日元", "JPY"},
     {"jpy", "JPY"},      {"新加坡元", "SGD"}, {"sgd", "SGD"},      {"澳门元", "MOP"},
     {"新台币", "TWD"},   {"twd", "TWD"},      {"澳元", "AUD"},     {"aud", "AUD"},
     {"加元", "CAD"},     {"cad", "CAD"},      {"瑞士法郎", "CHF"}, {"chf", "CHF"}});

bool is_letter_at(std::string_view text, std::size_t at) {
    return at < text.size() && text[at] >= 'a' && text[at] <= 'z';
}

}  // namespace

std::string plain_words(std::string_view text) {
    std::string words = imports::simplified_cell(text);
    using Spelling = std::pair<std::string_view, std::string_view>;
    for (const auto& [rare, usual] :
         {Spelling("帐", "账"), Spelling("貸", "贷"), Spelling("匯", "汇")}) {
        for (auto at = words.find(rare); at != std::string::npos; at = words.find(rare, at)) {
            words.replace(at, rare.size(), usual);
        }
    }
    return words;
}

bool erase_word(std::string& text, std::string_view word) {
    const std::size_t at = text.find(word);
    if (at != std::string::npos) {
        text.erase(at, word.size());
    }
    return at != std::string::npos;
}

bool mentions(std::string_view text, std::initializer_list<std::string_view> words) {
    for (const std::string_view word : words) {
        for (auto at = text.find(word); at != std::string_view::npos;
             at = text.find(word, at + 1)) {
            const bool is_joined =
                (at > 0 && is_letter_at(text, at - 1)) || is_letter_at(text, at + word.size());
            if (!is_ascii(word.front()) || !is_joined) {
                return true;
            }
        }
    }
    return false;
}

std::string excerpt(std::string_view text) {
    std::size_t end = std::min(text.size(), kExcerptBytes);
    while (end < text.size() && (static_cast<unsigned char>(text[end]) & 0xC0U) == 0x80) {
        ++end;
    }
    return std::string(text.substr(0, end)).append(end < text.size() ? "…" : "");
}

std::string value_at(const imports::SheetRow& row, std::size_t column) {
    std::string text = column < row.cells.size() ? imports::plain_cell(row.cells[column].text) : "";
    text.erase(0, text.starts_with('`') ? 1 : 0);  // which keeps a spreadsheet from rounding
    if (!has_digit(text) && imports::is_placeholder(text)) {
        text.clear();
    }
    return text;
}

WrittenMoney::WrittenMoney(std::string_view text) : number(text) {
    if (number.find_first_not_of("0123456789+-.,") != std::string::npos) {
        number = imports::simplified_cell(number);
        for (const auto& [word, code] : kCurrencyWords) {
            if (currency.empty() && erase_word(number, word)) {
                currency = code;
            }
        }
        for (const std::string_view sign : {"¥", "￥", "$", "元", "cr", "贷"}) {
            erase_word(number, sign);
        }
        is_negative = erase_word(number, "dr") || erase_word(number, "借");
        number = imports::upper_cell(number);
    }
    if (number.starts_with('(') && number.ends_with(')')) {
        number.pop_back();
        number.front() = '-';
    }
    if (number.starts_with('-') || number.starts_with('+')) {
        is_negative = is_negative || number.front() == '-';
        number.erase(0, number.find_first_not_of(' ', 1));
    } else if (number.ends_with('-') || number.ends_with('+')) {
        is_negative = is_negative || number.back() == '-';
        number.pop_back();
    }
    number.erase(number.find_last_not_of(' ') + 1);
}

Result<std::int64_t> WrittenMoney::minor_units(char decimal_sign, unsigned exponent,
                                               const Language& language) const {
    if (number.empty()) {  // accountants write "¥ -" for nothing
        return 0;
    }
    if (decimal_sign == 0 && exponent < 3 && number.find('.') == std::string::npos &&
        imports::decimal_sign_of(number) == 0) {
        decimal_sign = '.';  // the comma of 2,000 cannot begin three decimals
    }
    SANQUAN_TRY_ASSIGN(auto digits, imports::read_cell_number(number, decimal_sign, language));
    digits.fraction.resize(std::max<std::size_t>(digits.fraction.size(), exponent), '0');
    // A program that counts in binary fractions writes 19.99 as 19.989999999999998.
    const std::string rest = digits.fraction.substr(exponent, 4);
    const bool is_just_below = rest == "9999";
    if (!is_just_below && rest.find_first_not_of('0') != std::string::npos) {
        return fail(Code::kBadRequest,
                    language.say("the currency has only {0} decimals; export the statement again",
                                 "该币种只有 {0} 位小数；请重新导出对账单", exponent));
    }
    const auto units =
        parse_whole<std::int64_t>(digits.whole + digits.fraction.substr(0, exponent));
    if (!units || *units >= kMinorUnitsMax) {
        return fail(Code::kBadRequest,
                    language.say("too large for an amount; name the right column with --columns",
                                 "数值过大，不是金额；请用 --columns 指定正确的列"));
    }
    return (*units + (is_just_below ? 1 : 0)) * (is_negative ? -1 : 1);
}

std::string money_shown(std::int64_t minor_units, unsigned exponent) {
    return decimal_text(std::to_string(minor_units), exponent);
}

std::string currency_in(std::string_view text) {
    const std::string simple = imports::simplified_cell(text);
    for (const auto& [word, code] : kCurrencyWords) {
        if (mentions(simple, {word})) {
            return std::string(code);
        }
    }
    return {};
}

std::optional<int> read_clock(std::string text) {
    if (text.find(':') != std::string::npos ||
        (text.size() == 14 && parse_whole<std::uint64_t>(text))) {
        return imports::read_second_of_day(text);
    }
    text.erase(0, text.rfind(' ') + 1);
    if (std::ranges::count(text, '.') == 2) {
        std::erase(text, '.');
    }
    const int clock = parse_whole<int>(text).value_or(-1);
    if (clock < 0 || clock >= 240'000 || clock / 100 % 100 >= 60 || clock % 100 >= 60) {
        return std::nullopt;
    }
    return (clock / 10'000 * 3600) + (clock / 100 % 100 * 60) + (clock % 100);
}

std::string compact_account(std::string_view text) {
    std::string account = imports::upper_cell(text);
    std::erase_if(account, [](char c) { return c == ' ' || c == '-' || c == '\''; });
    if (account.ends_with(".0") || account.ends_with(".00")) {
        account.erase(account.rfind('.'));
    }
    if (account.find('E') == std::string::npos) {
        std::erase(account, ',');
    }
    return account;
}

bool is_masked(std::string_view account) {
    constexpr std::size_t kPrefixLettersMax = 4;  // as in NRA or a country's code
    return (!account.empty() && account.find_first_of(imports::kCellDigits) > kPrefixLettersMax) ||
           account.find("XXXX") != std::string_view::npos ||
           account.find_first_not_of("0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ") !=
               std::string_view::npos;
}

}  // namespace sanquan::bank::statements

namespace sanquan::bank {

bool may_be_account(std::string_view shown, std::string_view whole) {
    std::string part = statements::compact_account(shown);
    const std::string full = statements::compact_account(whole);
    if (imports::is_rounded_code(part) && part != full) {
        part = part.substr(0, part.find('E'));
        std::erase_if(part, [](char c) { return c == '.' || c == ','; });
        // The last digit that is left may have been rounded up.
        const std::size_t zeros = std::min(full.find_first_not_of('0'), full.size());
        return full.substr(zeros).starts_with(part.substr(0, part.find_last_not_of('0')));
    }
    if (!statements::is_masked(part)) {  // a branch's prefix and leading zeros get lost
        return !part.empty() && full.ends_with(part);
    }
    return full.starts_with(part.substr(0, part.find_first_not_of(imports::kCellDigits))) &&
           full.ends_with(part.substr(part.find_last_not_of(imports::kCellDigits) + 1));
}

}  // namespace sanquan::bank
