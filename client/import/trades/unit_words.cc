#include "client/import/trades/unit_words.h"

#include <algorithm>
#include <map>

#include "client/import/sheets/cell_values.h"
#include "client/import/sheets/heading_parts.h"
#include "client/import/trades/cell_words.h"

namespace sanquan::imports {
namespace {

struct UnitWord {
    std::string_view spellings;   // between bars
    std::string_view currencies;  // those that it can mean; empty for any
    std::optional<int> power;     // of ten
};

// A spelling stands before those that it contains.
constexpr UnitWord kUnitWords[] = {{"BILLIONS|BILLION", "", 9},
                                   {"亿", "", 8},
                                   {"MILLIONS|MILLION", "", 6},
                                   {"万", "", 4},
                                   {"千|仟|THOUSANDS|THOUSAND|'000S|’000S|'000|’000|000S", "", 3},
                                   {"百|佰|HUNDREDS", "", 2},
                                   {"十|拾", "", 1},
                                   {"分|FEN", "CNY", -2},
                                   {"人民币|RENMINBI|RMB", "CNY", {}},
                                   {"YUAN", "CNY", 0},
                                   {"美元", "USD", 0},
                                   {"美金|US$|USDOLLARS|USDOLLAR", "USD", {}},
                                   {"港元", "HKD", 0},
                                   {"港币|HK$|HKDOLLARS|HKDOLLAR", "HKD", {}},
                                   {"新台币|台币|NT$", "TWD", {}},
                                   {"欧元", "EUR", 0},
                                   {"€|EUROS|EURO", "EUR", {}},
                                   {"英镑", "GBP", 0},
                                   {"£|POUNDS|STERLING", "GBP", {}},
                                   {"日元|日圆", "JPY", 0},
                                   {"YEN", "JPY", {}},
                                   {"元|圆", "", 0},
                                   {"¥|￥", "CNY JPY", {}},
                                   {"$|DOLLARS|DOLLAR", "USD HKD SGD AUD CAD NZD TWD", {}},
                                   {"不含税|含税", "", {}}};

// Any three letters may be a currency beside a price or after a label, but only these are one inside a sentence.
constexpr std::string_view kCurrencyCodes =
    "CNY|CNH|USD|HKD|TWD|NTD|MOP|EUR|GBP|JPY|KRW|SGD|AUD|CAD|NZD|CHF|THB|MYR|INR|VND";
// Money that has no word above. It is noticed, and never applied.
constexpr std::string_view kStrangeCurrencies =
    "韩元|韩币|加元|澳元|澳币|澳门元|澳门币|新元|新币|新加坡元|日币|外币|卢布|卢比|法郎|泰铢|"
    "越南盾|"
    "francs|rupees|roubles|rubles|pesos|baht|ringgit";
constexpr std::string_view kStrangeScales = "cents|lakh|lakhs|crore|crores|minor units";
constexpr std::string_view kUnitFillers =
    "本表|表中|表内|以下|下列|以上|所有|全部|成交价|成交|交易|金额|价格|单位|币种|计量|货币|计价|"
    "计算|"
    "列示|表示|结算|均|按|以|为|是|计|all|amounts|amount|prices|price|figures|values|are|is|in|of|"
    "expressed|stated|shown|currency|units|unit";
constexpr std::string_view kOtherFigures =
    "数量|保证金|押金|资本|佣金|费|quantity|deposit|fee|fees";
constexpr std::string_view kChineseDigits =
    "一|二|三|四|五|六|七|八|九|两|几|壹|贰|叁|肆|伍|陆|柒|捌|玖";

// plain_cell leaves no control characters, so these can stand for the labels that announce a value.
constexpr char kCurrencyLabel = '\x01';
constexpr char kMoneyLabel = '\x02';
constexpr char kUnitLabel = '\x03';  // 单位 may also announce a company or a measure
constexpr int kUnknownPower = 99;
// BOUND: only the start of a longer text is read.
constexpr std::size_t kUnitTextBytesMax = 2'000;

struct UnitSpelling {
    std::string_view text;
    const UnitWord* word;
};

const std::vector<UnitSpelling>& unit_spellings() {
    static const auto kSpellings = [] {
        std::vector<UnitSpelling> all;
        for (const UnitWord& word : kUnitWords) {
            for (const std::string_view text : listed_words(word.spellings, '|')) {
                all.push_back({text, &word});
            }
        }
        return all;
    }();
    return kSpellings;
}

bool is_unit_letter(char c) { return c >= 'A' && c <= 'Z'; }
bool is_unit_digit(char c) { return c >= '0' && c <= '9'; }

bool starts_with_any(std::string_view text, std::string_view list) {
    return std::ranges::any_of(listed_words(list, '|'),
                               [&](std::string_view word) { return text.starts_with(word); });
}

bool ends_with_any(std::string_view text, std::string_view list) {
    return std::ranges::any_of(listed_words(list, '|'),
                               [&](std::string_view word) { return text.ends_with(word); });
}

void replace_any(std::string& text, std::string_view list, std::string_view by) {
    for (const std::string_view word : listed_words(list, '|')) {
        for (auto at = text.find(word); at != std::string::npos;
             at = text.find(word, at + by.size())) {
            text.replace(at, word.size(), by);
        }
    }
}

// The length of the unit word at `at`, or zero.
std::size_t unit_word_at(std::string_view text, std::size_t at) {
    static const auto kByFirstByte = [] {
        std::map<char, std::vector<std::string_view>> index;
        for (const UnitSpelling& spelling : unit_spellings()) {
            index[spelling.text.front()].push_back(spelling.text);
        }
        for (const std::string_view code : listed_words(kCurrencyCodes, '|')) {
            index[code.front()].push_back(code);
        }
        return index;
    }();
    const auto words = at < text.size() ? kByFirstByte.find(text[at]) : kByFirstByte.end();
    if (words == kByFirstByte.end() ||
        (at > 0 && is_unit_letter(text[at]) && is_unit_letter(text[at - 1]))) {
        return 0;
    }
    for (const std::string_view word : words->second) {
        const std::size_t end = at + word.size();
        if (text.substr(at).starts_with(word) &&
            (end == text.size() || !is_unit_letter(word.back()) || !is_unit_letter(text[end]))) {
            return word.size();
        }
    }
    return 0;
}

// A run of unit words in a clause.
struct UnitPhrase {
    std::string_view before;
    std::string words;
    std::string_view after;

    UnitPhrase(std::string_view clause, std::size_t start) : before(clause.substr(0, start)) {
        std::size_t end = start;
        for (std::size_t at = start; at < clause.size(); at = clause.find_first_not_of(' ', end)) {
            const std::size_t size = unit_word_at(clause, at);
            if (size == 0) {
                break;
            }
            words += clause.substr(at, size);
            end = at + size;
        }
        after = clause.substr(end);
    }

    [[nodiscard]] bool stands_alone() const {
        return !has_letters(without_words(
            simplified_cell(std::string(before).append(" ").append(after)), kUnitFillers));
    }

    // As in 35 万元, 壹万元, USD 500 and 万元以上. A year is no amount.
    [[nodiscard]] bool is_amount_or_name() const {
        const std::string left = plain_cell(before);
        const std::string right = plain_cell(after);
        const std::string last = left.substr(left.rfind(' ') + 1);
        const auto is_year = [](const std::string& word) {
            return word.size() == 4 && word.starts_with("20");
        };
        const bool follows_number = !left.empty() && is_unit_digit(left.back()) &&
                                    !(before.ends_with(' ') && is_year(last));
        const std::string next = right.substr(0, right.find_first_not_of(kCellDigits));
        const bool leads_number = !next.empty() && !is_year(next) && next != "000" &&
                                  !words.ends_with("元") && last != "IN";
        return follows_number || leads_number || ends_with_any(before, kChineseDigits) ||
               starts_with_any(after, kChineseDigits) ||
               starts_with_any(after, "以上|以下|以内|公司|集团|有限|科技");
    }

    // Letters or zeros that follow a currency are its scale, as in "$M" and "CNY 000".
    [[nodiscard]] PriceUnit unit() const {
        PriceUnit unit;
        unit.add(words);
        const std::string next = plain_cell(after);
        if (is_one_of(next.substr(0, next.find(' ')), "K|M|MM|MN|MIO|MLN|B|BN|W|000")) {
            unit.power = kUnknownPower;
        } else if (unit.power == 0 && !unit.currencies.empty()) {
            unit.power.reset();
        }
        return unit;
    }
};

// What a label announces although no unit word follows it.
std::optional<UnitMention> announced_unit(const std::string& clause, char label) {
    const std::string word = clause.substr(0, clause.find(' '));
    const bool is_english = std::ranges::all_of(word, is_unit_letter);
    if (label == kCurrencyLabel) {
        const bool is_code = is_english && clause.size() == 3 && word != "ALL";
        return UnitMention{{{is_code ? word : "?"}, {}}, is_code};
    }
    if (label == kMoneyLabel || (label == kUnitLabel && (ends_with_any(word, "元|币|圆|角") ||
                                                         (is_english && clause.size() < 3)))) {
        return UnitMention{{{"?"}, kUnknownPower}, false};
    }
    return std::nullopt;
}

void add_clause_mentions(const std::string& clause, char label, bool is_about_price,
                         std::vector<UnitMention>& found) {
    const std::string scale = clause.substr(0, clause.find(' '));
    if (label != 0 && is_unit_digit(scale.front()) &&
        scale.find_first_not_of("01KMW") == std::string::npos) {  // "unit: 10k CNY"
        found.push_back({{{}, kUnknownPower}, false});
    }
    const std::size_t earlier = found.size();
    for (std::size_t at = 0; at < clause.size();) {
        if (unit_word_at(clause, at) == 0) {
            ++at;
            continue;
        }
        const UnitPhrase phrase(clause, at);
        at = clause.size() - phrase.after.size();
        const PriceUnit unit = phrase.unit();
        const bool is_labelled = label != 0 && phrase.before.empty() &&
                                 (phrase.after.empty() || phrase.after.starts_with(' '));
        const bool is_plain = is_labelled || phrase.stands_alone();
        // 万, 元 and 分 are parts of many other words, and "thousand" of names.
        const bool is_money = (!unit.currencies.empty() && phrase.words != "分") ||
                              (phrase.words.ends_with("元") && unit.power != 0) ||
                              ends_with_any(phrase.before, "IN |为|按") ||
                              phrase.words.ends_with("000");
        if ((is_plain || is_money) && unit != PriceUnit() &&
            (is_labelled || !phrase.is_amount_or_name())) {
            found.push_back({unit, is_plain && is_about_price && unit.power != kUnknownPower});
        }
    }
    if (const auto unknown = announced_unit(clause, label); unknown && found.size() == earlier) {
        found.push_back(*unknown);
    }
}

std::string with_labels_marked(std::string text) {
    replace_any(text, " :|: ", ":");
    replace_any(text, "。|、|【|】|—", ",");
    replace_any(text, "U.S. DOLLAR|US DOLLAR|UNITED STATES DOLLAR", "USDOLLAR");
    replace_any(text, "HONG KONG DOLLAR|HK DOLLAR", "HKDOLLAR");
    replace_any(text, "000,000|000'000", "000 '000");
    replace_any(text, "币种:|币种为|币别:|货币:|CURRENCY:", {&kCurrencyLabel, 1});
    replace_any(text,
                "金额单位:|价格单位:|货币单位:|金额单位为|AMOUNTS IN |AMOUNTS ARE IN |FIGURES IN |"
                "PRICES ARE IN |EXPRESSED IN |DENOMINATED IN ",
                {&kMoneyLabel, 1});
    replace_any(text, "单位均为|单位为|单位是|单位:|UNITS:|UNIT:", {&kUnitLabel, 1});
    return text;
}

}  // namespace

std::string unit_text(std::string_view cell) { return upper_cell(simplified_cell(cell)); }

bool PriceUnit::add(std::string text) {
    std::erase_if(text, [](char c) { return c == ' ' || c == ','; });
    PriceUnit stated;
    for (const auto& [spelling, word] : unit_spellings()) {
        if (text.empty()) {
            break;
        }
        if (const auto at = text.find(spelling); at != std::string::npos) {
            text.erase(at, spelling.size());
            if (const auto scale = word->power) {
                stated.power = stated.power.value_or(0) + *scale;
            }
            if (!word->currencies.empty()) {
                stated.currencies.emplace_back(word->currencies);
            }
        }
    }
    if (!text.empty()) {
        stated.currencies.push_back(text);
    }
    return add(stated) && std::ranges::all_of(text, is_unit_letter);
}

bool PriceUnit::add(const PriceUnit& other) {
    currencies.insert(currencies.end(), other.currencies.begin(), other.currencies.end());
    power = power ? power : other.power;
    return !other.power || other.power == power;
}

std::string PriceUnit::currency(std::string chosen) const {
    for (const std::string& names : currencies) {
        if (names.find(' ') == std::string::npos) {
            chosen = names;
        }
    }
    const auto fits = [&](const std::string& names) {
        return (names + ' ').find(chosen + ' ') != std::string::npos;
    };
    return std::ranges::all_of(currencies, fits) ? chosen : "";
}

std::vector<UnitMention> unit_mentions(std::string_view cell) {
    const std::string simple = simplified_cell(cell).substr(0, kUnitTextBytesMax);
    std::vector<UnitMention> found;
    if (mentions(simple, kStrangeCurrencies)) {
        found.push_back({{{"?"}, {}}, false});
    }
    if (mentions(simple, kStrangeScales)) {
        found.push_back({{{}, kUnknownPower}, false});
    }
    const bool is_understood = found.empty();
    const std::string text = with_labels_marked(upper_cell(simple));
    char label = 0;
    std::string previous;
    for (std::size_t at = 0, end = 0; at < text.size(); at = end + 1) {
        end = std::min(text.find_first_of(":()[],.;/_\x01\x02\x03", at), text.size());
        std::string clause = text.substr(at, end - at);
        clause.erase(0, clause.find_first_not_of(' '));
        if (!clause.empty()) {
            add_clause_mentions(clause, label, is_understood && !mentions(previous, kOtherFigures),
                                found);
            previous = simplified_cell(clause);
            label = 0;
        }
        if (end < text.size() && text[end] >= kCurrencyLabel && text[end] <= kUnitLabel) {
            label = text[end];
        }
    }
    return found;
}

}  // namespace sanquan::imports
