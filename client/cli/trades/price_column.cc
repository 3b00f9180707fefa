#include "client/cli/trades/price_column.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "client/formats/sheets/cell_values.h"

namespace sanquan::cli {
namespace {

struct UnitWord {
    std::string_view word;
    std::string_view currencies;  // those that it can mean; empty for any
    std::optional<int> power;     // of ten
};

// A word stands before those that it contains.
constexpr UnitWord kUnitWords[] = {
    {"亿", "", 8},        {"千万", "", 7},       {"百万", "", 6},
    {"万", "", 4},        {"千", "", 3},         {"分", "CNY", -2},
    {"FEN", "CNY", -2},   {"人民币", "CNY", {}}, {"RMB", "CNY", {}},
    {"YUAN", "CNY", 0},   {"美元", "USD", 0},    {"US$", "USD", {}},
    {"港元", "HKD", 0},   {"港币", "HKD", {}},   {"HK$", "HKD", {}},
    {"欧元", "EUR", 0},   {"€", "EUR", {}},      {"英镑", "GBP", 0},
    {"£", "GBP", {}},     {"日元", "JPY", 0},    {"元", "", 0},
    {"¥", "CNY JPY", {}}, {"￥", "CNY JPY", {}}, {"$", "USD HKD SGD AUD CAD NZD TWD", {}},
    {"不含税", "", {}},   {"含税", "", {}}};

// What all the words around a number say together.
struct PriceUnit {
    std::vector<std::string> currencies;
    std::optional<int> power;

    // False if a word is unknown or contradicts an earlier one.
    bool add(std::string text) {
        std::erase_if(text, [](char c) { return c == ' ' || c == ','; });
        std::optional<int> stated;
        for (const UnitWord& unit : kUnitWords) {
            if (const auto at = text.find(unit.word); at != std::string::npos) {
                text.erase(at, unit.word.size());
                if (unit.power) {
                    stated = stated.value_or(0) + *unit.power;
                }
                if (!unit.currencies.empty()) {
                    currencies.emplace_back(unit.currencies);
                }
            }
        }
        if (!text.empty()) {
            currencies.push_back(text);
        }
        power = power ? power : stated;
        return (!stated || stated == power) &&
               std::all_of(text.begin(), text.end(), [](char c) { return c >= 'A' && c <= 'Z'; });
    }

    // The currency that fits every word; empty if there is none.
    [[nodiscard]] std::string currency(std::string chosen) const {
        for (const std::string& names : currencies) {
            if (names.find(' ') == std::string::npos) {
                chosen = names;
            }
        }
        const auto fits = [&](const std::string& names) {
            return (names + ' ').find(chosen + ' ') != std::string::npos;
        };
        return std::all_of(currencies.begin(), currencies.end(), fits) ? chosen : "";
    }
};

// The number of "¥ 12,500.00元", and the words around it.
std::pair<std::string, std::string> split_price(const SheetCell& cell) {
    const std::string text = upper_cell(cell.text);
    const std::size_t last = text.find_last_of(kCellDigits);
    if (last == std::string::npos || text.starts_with('#')) {  // such as #DIV/0!
        return {"", text};
    }
    const std::size_t first = text.find_first_of("0123456789.,");
    const std::size_t sign = text.starts_with('+') ? 1 : 0;
    return {text.substr(first, last + 1 - first),
            text.substr(sign, first - sign) + text.substr(last + 1)};
}

// The unit in "成交价(万元)", "成交价/万元" or "price_usd".
std::string heading_unit(std::string heading, const PriceRules& rules) {
    std::size_t start = heading.find_first_of("([/");
    for (const char* word : {"亿", "千", "百万", "万", "美元", "港元", "欧元", "日元", "FEN",
                             "CENT", "MINOR", "THOUSAND", "MILLION"}) {
        start = std::min(start, heading.find(word));
    }
    if (const auto last_word = heading.find_last_of(" _") + 1;
        rules.exponent_of(heading.substr(last_word))) {
        start = std::min(start, last_word);
    }
    heading.erase(0, start);
    std::erase_if(heading, [](char c) {
        return std::string_view("()[]/*").find(c) != std::string_view::npos;
    });
    return heading.erase(0, heading.find(':') + 1);
}

// Sets the words of a title apart, and turns every label that announces a unit into IN.
std::string separate_labels(std::string title) {
    const auto replace = [&](std::string_view old_text, std::string_view new_text) {
        std::string replaced;
        std::size_t from = 0;
        for (auto at = title.find(old_text); at != std::string::npos;
             at = title.find(old_text, from)) {
            replaced.append(title, from, at - from).append(new_text);
            from = at + old_text.size();
        }
        title = replaced.append(title, from);
    };
    if (title.find("为单位") != std::string::npos) {
        replace("以", ":");
    }
    for (const char* sign : {"为单位", "、", "。", "【", "】"}) {
        replace(sign, ":");
    }
    for (const char* label : {"单位均为", "单位为", "单位是", "单位", "币种为", "币种", "CURRENCY",
                              "UNITS:", "UNIT:"}) {
        replace(label, ":IN:");
    }
    return title;
}

// The units that stand as words of their own, as in "单位:人民币 万元" or "成交明细(万元)", but not in "合计 35 万元".
std::set<std::string> stated_units(const SheetCell& cell, const PriceRules& rules) {
    const std::string title = separate_labels(upper_cell(cell.text));
    std::set<std::string> units;
    bool follows_number = false;
    bool follows_label = false;
    for (std::size_t at = 0, end = 0; at < title.size(); at = end + 1) {
        end = std::min(title.find_first_of(" :()[],.;/", at), title.size());
        const std::string word = title.substr(at, end - at);
        if (word.empty()) {
            continue;
        }
        const bool is_chinese = static_cast<unsigned char>(word.back()) >= 0x80;
        const bool is_scale =
            word.starts_with("THOUSAND") || word.starts_with("MILLION") || word == "CENTS";
        const bool is_unit =
            !follows_number && PriceUnit().add(word) &&
            (is_chinese ||
             (follows_label && (is_scale || word == "RMB" || rules.exponent_of(word))));
        if (is_unit) {
            units.insert(word);
        }
        follows_label = is_unit || word == "IN";
        follows_number = title[end] == ' ' && word.back() >= '0' && word.back() <= '9';
    }
    return units;
}

PriceUnit price_unit_of(const std::string& words) {
    PriceUnit unit;
    unit.add(words);
    return unit;
}

// Any other English word, such as "about", would pass for a currency.
bool are_unit_words(const std::string& words) {
    constexpr std::size_t kCurrencyLetters = 3;
    PriceUnit unit;
    return unit.add(words) && std::ranges::all_of(unit.currencies, [](const std::string& names) {
               return names.substr(0, names.find(' ')).size() == kCurrencyLetters;
           });
}

// The heading's scale overrides that of the titles, which may still name the currency.
std::string column_unit(const SheetTable& table, const PriceRules& rules) {
    std::string heading = upper_cell(table.cell(table.header, "price").text);
    if (!table.rows.empty() && is_unit_row(table, table.rows.front())) {
        heading.append("/").append(upper_cell(table.cell(table.rows.front(), "price").text));
    }
    std::string words = heading_unit(heading, rules);
    const PriceUnit own = price_unit_of(words);
    std::set<std::string> units;
    for (const SheetRow& title : table.titles) {
        for (const SheetCell& cell : title.cells) {
            units.merge(stated_units(cell, rules));
        }
    }
    units.erase(words);
    for (const std::string& word : units) {
        const PriceUnit unit = price_unit_of(word);
        if (!own.power ||
            (own.currencies.empty() && !unit.currencies.empty() && unit.power.value_or(0) == 0)) {
            words += word;
        }
    }
    return words;
}

// A note below the header may cover some rows or all, so a scale that differs from the column's is never applied.
std::string scale_only_in_notes(const SheetTable& table, const PriceRules& rules,
                                const std::string& column) {
    const int power = price_unit_of(column).power.value_or(0);
    for (const SheetRow& row : table.rows) {
        if (row.cells.size() != 1) {
            continue;
        }
        for (const std::string& word : stated_units(row.cells.front(), rules)) {
            if (price_unit_of(word).power.value_or(power) != power) {
                return word;
            }
        }
    }
    return {};
}

std::vector<std::size_t> unit_columns_of(const SheetRow& header) {
    std::vector<std::size_t> columns;
    for (std::size_t i = 0; i < header.cells.size(); ++i) {
        for (const char* heading :
             {"单位", "金额单位", "价格单位", "计价单位", "货币单位", "UNIT"}) {
            if (upper_cell(header.cells[i].text) == heading) {
                columns.push_back(i);
            }
        }
    }
    return columns;
}

Result<Amount> minor_units_of(const CellNumber& number, int places, SheetLanguage say) {
    const std::size_t kept = number.whole.size() + static_cast<std::size_t>(std::max(places, 0));
    std::string digits = number.whole + number.fraction;
    if (places < 0 || digits.find_first_not_of('0', kept) != std::string::npos) {
        return fail(Code::kBadAmount,
                    say("more decimals than the currency has; round it in the file",
                        "小数位数超过该币种的精度；请在文件中取整"));
    }
    digits.resize(kept, '0');
    digits.erase(0, digits.find_first_not_of('0'));
    const auto amount = Amount::parse(digits.empty() ? "0" : digits);
    return amount ? amount : fail(Code::kBadAmount, say("too large", "金额过大"));
}

}  // namespace

bool is_unit_row(const SheetTable& table, const SheetRow& row) {
    return &row == table.rows.data() && table.cell(row, "asset").text.empty() &&
           split_price(table.cell(row, "price")).first.empty();
}

std::vector<std::size_t> unit_columns_in_use(const SheetTable& table, const PriceRules& rules) {
    std::vector<std::size_t> columns = unit_columns_of(table.header);
    std::erase_if(columns, [&](std::size_t column) {
        return std::ranges::all_of(table.rows, [&](const SheetRow& row) {
            return column >= row.cells.size() || stated_units(row.cells[column], rules).empty();
        });
    });
    return columns;
}

std::string currency_named(const std::string& cell, const PriceRules& rules) {
    PriceUnit unit;
    if (!unit.add(upper_cell(cell)) || unit.currencies.empty()) {
        return {};
    }
    std::string currency = unit.currency("CNY");
    currency = currency.empty() ? unit.currency("USD") : currency;
    return rules.exponent_of(currency) ? currency : "";
}

bool is_same_figure(double one, double other) {
    return std::abs(one - other) <= 0.0051 + std::abs(one) * 1e-13;
}

PriceColumn::PriceColumn(const SheetTable& table, PriceRules rules, SheetLanguage say)
    : table_(table),
      rules_(std::move(rules)),
      say_(say),
      unit_(column_unit(table, rules_)),
      noted_scale_(scale_only_in_notes(table, rules_, unit_)),
      unit_columns_(unit_columns_of(table.header)) {
    int lead_of_points = 0;
    for (const SheetRow& row : table.rows) {
        const SheetCell& cell = table.cell(row, "price");
        if (const char sign = decimal_sign_of(split_price(cell).first);
            sign != 0 && !cell.is_number) {
            lead_of_points += sign == '.' ? 1 : -1;
        }
    }
    if (rules_.decimal_sign == 0 && lead_of_points != 0) {
        rules_.decimal_sign = lead_of_points > 0 ? '.' : ',';
    }
}

Result<RowPrice> PriceColumn::read(const SheetRow& row) const {
    if (!noted_scale_.empty()) {
        return fail(Code::kBadAmount,
                    say_("a note names another unit; move it into the heading, or remove it: ",
                         "备注中的单位与表头不同；请将其写入表头或删除：") +
                        noted_scale_);
    }
    const SheetCell& cell = table_.cell(row, "price");
    const auto [digits, words] = split_price(cell);
    char sign = rules_.decimal_sign;
    for (const char* chinese : {"¥", "￥", "元", "万"}) {  // Chinese has no decimal comma
        if (cell.is_number || (sign == 0 && (words + unit_).find(chinese) != std::string::npos)) {
            sign = '.';
        }
    }
    SANQUAN_TRY_ASSIGN(const auto number, read_cell_number(digits, sign, say_));
    if (words.find_first_of("-(") != std::string::npos) {
        return fail(Code::kBadAmount,
                    say_("a price cannot be negative or in brackets", "价格不能为负数或带括号"));
    }
    if (!are_unit_words(words)) {
        return fail(Code::kBadAmount,
                    say_("only units and currencies may stand beside the number; write the exact "
                         "price, like 1,250.50",
                         "数字前后只能写单位或币种；请填写确切的价格，如 1,250.50"));
    }
    const std::string named = upper_cell(table_.cell(row, "currency").text);
    std::string beside;  // a column 单位 may also hold a company or a measure, which state no unit
    for (const std::size_t column : unit_columns_) {
        if (column < row.cells.size()) {
            for (const std::string& word : stated_units(row.cells[column], rules_)) {
                beside += word;
            }
        }
    }
    const std::string all_words = plain_cell(words + " " + named + " " + beside + " " + unit_);
    PriceUnit unit;
    if (!unit.add(unit_) || !unit.add(words) || !unit.add(named) || !unit.add(beside)) {
        return fail(Code::kBadAmount, say_("unknown or conflicting units in cell and heading: ",
                                           "单元格与表头中的单位无法识别或相互矛盾：") +
                                          all_words);
    }
    const std::string currency =
        unit.currency(rules_.currency.empty() ? "CNY" : upper_cell(rules_.currency));
    const bool is_left_out =
        table_.columns.contains("currency") && unit.currencies.empty() && rules_.currency.empty();
    if (currency.empty() || is_left_out) {
        return fail(Code::kBadAmount,
                    say_("the currency is unclear; name one in the row, or give --currency",
                         "币种不明确；请在该行写明一种币种，或指定 --currency"));
    }
    SANQUAN_TRY_ASSIGN(const unsigned exponent, rules_.exponent_of(currency));
    SANQUAN_TRY_ASSIGN(
        const Amount amount,
        minor_units_of(number, static_cast<int>(exponent) + unit.power.value_or(0), say_));
    return RowPrice{amount, currency};
}

double PriceColumn::scale_of(std::size_t column) const {
    const auto own_power = [&](std::size_t of) {
        std::string heading = upper_cell(table_.header.cells[of].text);
        heading = heading.substr(0, heading.find('/', heading.find('(')));  // 单价(元/万条)
        return price_unit_of(heading_unit(heading, rules_)).power;
    };
    const std::size_t price = table_.columns.at("price");
    const int shared =
        column == price || !own_power(price) ? price_unit_of(unit_).power.value_or(0) : 0;
    return std::pow(10.0, own_power(column).value_or(shared));
}

std::optional<double> PriceColumn::figure(const SheetRow& row, std::size_t column) const {
    if (column >= row.cells.size()) {
        return std::nullopt;
    }
    const SheetCell& cell = row.cells[column];
    const auto [digits, words] = split_price(cell);
    const char sign = cell.is_number || rules_.decimal_sign == 0 ? '.' : rules_.decimal_sign;
    const auto number = read_cell_number(digits, sign, say_);
    if (!number) {
        return std::nullopt;
    }
    const std::string decimal = "0" + number->whole + "." + number->fraction;
    const std::string_view view = decimal;
    double value = 0;
    std::from_chars(view.begin(), view.end(), value);
    const auto power = price_unit_of(words.substr(0, words.find('/'))).power;
    return (words.starts_with('-') ? -value : value) *
           (power ? std::pow(10.0, *power) / scale_of(column) : 1);
}

}  // namespace sanquan::cli
