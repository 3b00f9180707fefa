#include "client/import/offers/quantities.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "client/import/sheets/cell_values.h"
#include "client/import/sheets/heading_parts.h"
#include "client/import/trades/cell_words.h"
#include "ledger/base/number.h"

namespace sanquan::imports {
namespace {

// BOUND: with these, no sum or product overflows.
constexpr std::size_t kQuantityBytesMax = 64;
constexpr std::uint64_t kTermHundredthsMax = 10'000'000'000;

struct TermUnit {
    std::string_view spellings;
    std::uint64_t length_ms;
    std::uint64_t months;
};

constexpr auto kTermUnits =
    std::to_array<TermUnit>({{"y|yr|yrs|year|years|年|周年|年期|年限|年数", 0, 12},
                             {"quarter|quarters|季|季度", 0, 3},
                             {"m|mo|mos|mon|mth|mths|month|months|月|月期|月数|自然月", 0, 1},
                             {"w|wk|wks|week|weeks|周|週|星期", 7 * kTermDayMs, 0},
                             {"d|day|days|calendar days|天|日|天数|自然日", kTermDayMs, 0},
                             {"h|hr|hrs|hour|hours|小时", 3'600'000, 0},
                             {"min|mins|minute|minutes|分钟|分鐘", 60'000, 0},
                             {"s|sec|secs|second|seconds|秒", 1'000, 0},
                             {"ms", 1, 0}});

// Terms that have no numeral, or have it after their unit.
constexpr auto kTermPhrases = std::to_array<std::pair<std::string_view, std::string_view>>(
    {{"annual|annually|yearly|包年|全年|年度", "1 year"},
     {"half a year|half year|half-year", "6 months"},
     {"quarterly|包季|季度", "3 months"},
     {"monthly|包月|月度", "1 month"},
     {"weekly|包周", "1 week"},
     {"一年半|1年半", "18 months"},
     {"两年半|2年半", "30 months"}});

constexpr std::string_view kCountNouns =
    "使用次数|下载次数|次数|次|单位|最多|上限|number|of|in|max|maximum|uses|use|times|downloads|x";

// The place of `word` in the list, from 1; 0 if it is not there.
unsigned place_among(std::string_view word, std::string_view list) {
    const auto words = listed_words(list);
    const auto found = std::ranges::find(words, word);
    return found == words.end() ? 0 : static_cast<unsigned>(found - words.begin()) + 1;
}

// Takes 三百六十五 off the text. 一百五 stays, because it may be 105 or 150.
std::string take_chinese_numeral(std::string_view& text) {
    constexpr std::array kPlaces = {1U, 10U, 100U, 1000U};
    unsigned sum = 0;
    unsigned digit = 0;
    unsigned last_place = 0;
    std::string_view rest = text;
    for (; !rest.empty(); rest.remove_prefix(std::string_view("一").size())) {
        const std::string_view one = rest.substr(0, std::string_view("一").size());
        const unsigned value =
            is_one_of(one, "两|兩") ? 2 : place_among(one, "一 二 三 四 五 六 七 八 九");
        if (const unsigned place = place_among(one, "十 百 千"); place > 0) {
            sum += std::max(std::exchange(digit, 0), 1U) * kPlaces.at(place);
            last_place = place;
        } else if (value == 0) {
            break;
        } else if (std::exchange(digit, value) != 0) {
            return {};
        }
    }
    if (sum + digit == 0 || (digit > 0 && last_place > 1)) {
        return {};
    }
    text = rest;
    return std::to_string(sum + digit);
}

// Takes the number off the start of the text, and returns it in digits.
std::string take_numeral(std::string_view& text) {
    const auto take = [&](std::string_view written, std::string digits) {
        text.remove_prefix(written.size());
        return digits;
    };
    if (text.starts_with("半")) {
        return take("半", "0.5");
    }
    const std::string_view word = text.substr(0, text.find_first_of(" -"));
    if (const unsigned value =
            place_among(is_one_of(word, "a|an") ? "one" : word,
                        "one two three four five six seven eight nine ten eleven twelve");
        value > 0) {
        return take(word, std::to_string(value));
    }
    const std::string_view digits = text.substr(0, text.find_first_not_of("0123456789.,' "));
    return digits.empty() ? take_chinese_numeral(text) : take(digits, plain_cell(digits));
}

// The number times ten to the `power`, if that is whole. Nobody counts in thousandths, so 1,000 is a thousand.
// 1.000 stays ambiguous, because programs do write a one like that.
std::optional<std::uint64_t> whole_quantity(const std::string& digits, std::size_t power,
                                            const SheetCell& cell) {
    const bool has_groups = decimal_sign_of(digits) == 0 && digits.find(',') != std::string::npos;
    auto number = read_cell_number(digits, cell.is_number || has_groups ? '.' : '\0', {});
    if (!number || number->fraction.find_first_not_of('0', power) != std::string::npos) {
        return std::nullopt;
    }
    number->fraction.resize(power, '0');
    return parse_whole<std::uint64_t>(number->whole + number->fraction);
}

std::string unit_beside(std::string_view text, std::string_view fillers) {
    return plain_cell(
        without_words(without_words(std::string(text), "(|)|[|]|_|-|*|:|,|."), fillers));
}

const TermUnit* term_unit_named(const std::string& word) {
    const auto* unit = std::ranges::find_if(
        kTermUnits, [&](const TermUnit& one) { return is_one_of(word, one.spellings); });
    return unit == kTermUnits.end() ? nullptr : unit;
}

// Adds up the parts of "1 year 6 months".
std::optional<CellTerm> term_of_parts(std::string_view text, const std::string& heading_word,
                                      const SheetCell& cell) {
    const TermUnit* of_heading = term_unit_named(heading_word);
    CellTerm term;
    std::uint64_t month_hundredths = 0;
    for (int part = 0; !text.empty(); ++part) {
        const auto hundredths = whole_quantity(take_numeral(text), 2, cell);
        const std::string_view written = text.substr(0, text.find_first_of(kCellDigits));
        text.remove_prefix(written.size());
        const std::string word = unit_beside(written, "个|個|and");
        const bool follows_heading =
            part == 0 && text.empty() &&
            (word.empty() ||
             (word == "m" && mentions(heading_word, "min|mins|minutes|分钟|months|月")));
        const TermUnit* unit = follows_heading ? of_heading : term_unit_named(word);
        // 2027年1月 is a date.
        if (unit == nullptr || !hundredths || *hundredths > kTermHundredthsMax || part > 1 ||
            (unit->months == 12 && *hundredths >= 100'000) || written.ends_with('-')) {
            return std::nullopt;
        }
        // In 1h30m and 1y6m, the first part says what m is.
        unit = word == "m" && term.length_ms > 0 ? term_unit_named("min") : unit;
        term.may_be_minutes |= part == 0 && (follows_heading ? heading_word : word) == "m";
        term.length_ms += *hundredths * unit->length_ms / 100;
        month_hundredths += *hundredths * unit->months;
    }
    term.counts_months = month_hundredths > 0;
    term.length_ms += (month_hundredths / 1200 * 365 * kTermDayMs) +
                      (month_hundredths % 1200 * 30 * kTermDayMs / 100);
    return term.length_ms == 0 ? std::nullopt : std::optional(term);
}

std::optional<std::size_t> count_power(const std::string& word) {
    constexpr auto kScales = std::to_array<std::string_view>(
        {"", "十", "百|hundred|hundreds", "千|k|thousand|thousands|000|000s", "万|w|wan", "十万",
         "百万|m|million|millions", "千万", "亿"});
    for (std::size_t power = 0; power < kScales.size(); ++power) {
        if (word.empty() || is_one_of(word, kScales.at(power))) {
            return power;
        }
    }
    return std::nullopt;
}

}  // namespace

std::string CellTerm::option_text() const {
    for (const auto& [unit, unit_ms] :
         {std::pair{"d", kTermDayMs}, {"h", 3'600'000}, {"m", 60'000}, {"s", 1'000}}) {
        if (length_ms % unit_ms == 0) {
            return std::to_string(length_ms / unit_ms) + unit;
        }
    }
    return std::to_string(length_ms) + "ms";
}

Result<CellTerm> read_cell_term(const SheetCell& cell, std::string_view heading,
                                const Language& language) {
    std::string text = simplified_cell(cell.text);
    if (mentions(text, "永久|长期|不限|无限|perpetual|permanent|forever|unlimited|lifetime")) {
        return fail(Code::kBadRequest,
                    language.say("a licence must end; write a term such as 1 year",
                                 "许可须有期限；请写作 1年 等"));
    }
    for (const auto& [phrases, meaning] : kTermPhrases) {
        if (is_one_of(text, phrases)) {
            text = meaning;
        }
    }
    const std::string unit = unit_beside(
        heading_words(heading),
        "/|有效期限|有效期|期限|许可|授权|使用|单位|个|licence|license|term|duration|validity|in");
    const auto term =
        text.size() > kQuantityBytesMax ? std::nullopt : term_of_parts(text, unit, cell);
    if (!term) {
        return fail(Code::kBadRequest,
                    language.say("write a length of time with its unit, such as 90 days, 6 months "
                                 "or 1 year",
                                 "请写明时长和单位，如 90天、6个月 或 1年"));
    }
    return *term;
}

Result<std::uint64_t> read_cell_count(const SheetCell& cell, std::string_view heading,
                                      const Language& language) {
    const std::string text = simplified_cell(cell.text);
    if (is_one_of(text,
                  "不限|不限次|不限次数|不限制|无限|无限次|无限制|unlimited|no limit|any|∞")) {
        return 0;
    }
    const std::string note = unit_beside(without_words(heading_words(heading), "/"), kCountNouns);
    if (mentions(note,
                 "天|日|周|月|年|小时|day|daily|week|weekly|month|monthly|year|yearly|hour")) {
        return fail(Code::kBadRequest,
                    language.say("uses count over the whole term; give their total under the "
                                 "heading uses",
                                 "次数按整个许可期限计算；请在“次数”列填写总次数"));
    }
    std::string_view rest = text;
    const std::string digits = text.size() > kQuantityBytesMax ? "" : take_numeral(rest);
    const auto own = count_power(unit_beside(rest, kCountNouns));
    const std::size_t shared = count_power(note).value_or(0);
    const bool hides_scale =
        shared == 0 && mentions(note, "百|千|万|亿|00|k|thousand|thousands|million|millions");
    if (hides_scale || (own && shared != 0 && !rest.empty() && *own != shared)) {
        return fail(Code::kBadRequest,
                    language.say("the heading's unit is unknown, or is not the cell's; write the "
                                 "whole number under the heading uses",
                                 "表头的单位无法识别或与单元格不符；请在“次数”列填写完整数字"));
    }
    const auto count = own ? whole_quantity(digits, std::max(*own, shared), cell) : std::nullopt;
    if (!count) {
        return fail(Code::kBadRequest,
                    language.say("write a whole number without a point, such as 1000, or unlimited",
                                 "请填写不带小数点的整数，如 1000、1万，或填写“不限”"));
    }
    return *count;
}

}  // namespace sanquan::imports
