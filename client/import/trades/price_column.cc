#include "client/import/trades/price_column.h"

#include <fmt/core.h>

#include <algorithm>
#include <charconv>
#include <cmath>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "client/import/sheets/cell_faults.h"
#include "client/import/sheets/cell_values.h"
#include "client/import/sheets/heading_parts.h"
#include "client/import/sheets/total_cell.h"
#include "client/import/trades/cell_words.h"
#include "client/import/trades/earlier_units.h"
#include "client/import/trades/joined_units.h"
#include "client/import/trades/trade_table.h"

namespace sanquan::imports {
namespace {

constexpr int kPricePowerMax = 12;
// BOUND: each price is compared with each different note, and with the short cells of its row.
constexpr std::size_t kUnitNotesMax = 100;
constexpr std::size_t kUnitCellBytesMax = 40;
constexpr std::size_t kQuotedNoteBytesMax = 300;

// The number of "¥ 12,500.00元", and the words around it.
std::pair<std::string, std::string> split_price(const SheetCell& cell) {
    const std::string text = unit_text(cell.text);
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
    for (const char* word : {"亿", "千", "百", "十", "万", "美元", "港元", "欧元", "日元", "FEN",
                             "CENT", "MINOR", "THOUSAND", "MILLION"}) {
        start = std::min(start, heading.find(word));
    }
    if (const auto last_word = heading.find_last_of(" _") + 1;
        is_one_of(heading.substr(last_word), "K|M|MM|MN|BN|W|000") ||
        rules.exponent_of(heading.substr(last_word))) {
        start = std::min(start, last_word);
    }
    heading.erase(0, start);
    std::erase_if(heading, [](char c) {
        return std::string_view("()[]/*").find(c) != std::string_view::npos;
    });
    heading.erase(0, heading.find(':') + 1);
    return heading.erase(0, heading.starts_with("IN ") ? 3 : 0);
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

// With the unit that a second line of the header holds.
std::string price_heading(const SheetTable& table, const PriceRules& rules) {
    std::string heading = table.cell(table.header, "price").text;
    if (!table.rows.empty() && is_unit_row(table, table.rows.front())) {
        heading.append("/").append(table.cell(table.rows.front(), "price").text);
    }
    return rules.reads_as_before ? upper_cell(heading) : unit_text(heading);
}

std::vector<UnitMention> units_in(const SheetCell& cell, const PriceRules& rules) {
    if (!rules.reads_as_before) {
        return unit_mentions(cell.text);
    }
    std::string words;
    for (const std::string& word : earlier_units(cell, rules)) {
        words += word;
    }
    return {{price_unit_of(words), true}};
}

std::vector<std::size_t> unit_columns_of(const SheetRow& header, const PriceRules& rules) {
    std::vector<std::size_t> columns;
    for (std::size_t i = 0; i < header.cells.size(); ++i) {
        const std::string text = simplified_cell(header.cells[i].text);
        const std::string rest = without_words(
            text,
            "单位|金额|价格|计价|计量|货币|成交价|成交|units|unit|of|measure|amount|currency");
        const bool is_of_price = mentions(text, "单位|unit|units") && !has_letters(rest);
        if (rules.reads_as_before ? is_one_of(upper_cell(header.cells[i].text),
                                              "单位|金额单位|价格单位|计价单位|货币单位|UNIT")
                                  : is_of_price || is_one_of(text, "price unit|price_unit")) {
            columns.push_back(i);
        }
    }
    return columns;
}

// The cells of a title or note as one text, since a label and its value may stand side by side.
std::string note_text(const SheetRow& row, const std::vector<std::size_t>& left_out) {
    std::string text;
    for (std::size_t i = 0; i < row.cells.size(); ++i) {
        if (!row.cells[i].text.empty() &&
            (row.cells.size() == 1 || std::ranges::count(left_out, i) == 0)) {
            text.append(text.empty() ? "" : ":").append(plain_cell(row.cells[i].text));
        }
    }
    return text;
}

bool is_note_row(const SheetTable& table, const SheetRow& row) {
    if (table.columns.contains("file")) {  // a table of offers
        const std::string file = simplified_cell(table.cell(row, "file").text);
        return file.empty() || begins_note(file) || labels_total(file);
    }
    const std::string& asset = table.cell(row, "asset").text;
    return asset != table.cell(table.header, "asset").text &&
           (asset.empty() || table.cell(row, "buyer").text.empty());
}

std::vector<std::size_t> columns_beside_price(const SheetTable& table) {
    std::vector<std::size_t> columns = other_columns(table);
    for (const auto& [field, column] : table.columns) {
        if (field.starts_with("unit")) {
            columns.push_back(column);
        }
    }
    return columns;
}

// Whether a price in `used` goes against `named` in a respect on which `settled` is silent.
bool goes_against(const PriceUnit& named, const PriceUnit& used, const PriceUnit& settled) {
    const int power = used.power.value_or(0);
    return (!settled.power && named.power.value_or(power) != power) ||
           (settled.currencies.empty() &&
            named.currency(used.currencies.back()) != used.currencies.back());
}

Result<Amount> minor_units_of(const CellNumber& number, int places, const Language& language) {
    const std::size_t kept = number.whole.size() + static_cast<std::size_t>(std::max(places, 0));
    std::string digits = number.whole + number.fraction;
    if (places < 0 || digits.find_first_not_of('0', kept) != std::string::npos) {
        return fail(Code::kBadAmount,
                    language.say("more decimals than the currency has; round it in the file",
                                 "小数位数超过该币种的精度；请在文件中取整"));
    }
    digits.resize(kept, '0');
    digits.erase(0, digits.find_first_not_of('0'));
    const auto amount = Amount::parse(digits.empty() ? "0" : digits);
    return amount ? amount : fail(Code::kBadAmount, language.say("too large", "金额过大"));
}

}  // namespace

bool is_unit_row(const SheetTable& table, const SheetRow& row) {
    return &row == table.rows.data() && table.cell(row, "asset").text.empty() &&
           table.cell(row, "file").text.empty() &&
           split_price(table.cell(row, "price")).first.empty();
}

std::vector<std::size_t> unit_columns_in_use(const SheetTable& table, const PriceRules& rules) {
    std::vector<std::size_t> columns = unit_columns_of(table.header, rules);
    std::erase_if(columns, [&](std::size_t column) {
        return std::ranges::all_of(table.rows, [&](const SheetRow& row) {
            return column >= row.cells.size() || unit_mentions(row.cells[column].text).empty();
        });
    });
    return columns;
}

std::string currency_named(const std::string& cell, const PriceRules& rules) {
    PriceUnit unit;
    if (!unit.add(unit_text(cell)) || unit.currencies.empty()) {
        return {};
    }
    std::string currency = unit.currency("CNY");
    currency = currency.empty() ? unit.currency("USD") : currency;
    return rules.exponent_of(currency) ? currency : "";
}

bool is_same_figure(double one, double other) {
    return std::abs(one - other) <= 0.0051 + std::abs(one) * 1e-13;
}

PriceColumn::PriceColumn(const SheetTable& table, PriceRules rules, const Language& language)
    : table_(table),
      rules_(std::move(rules)),
      language_(language),
      unit_columns_(unit_columns_of(table.header, rules_)) {
    read_heading_and_titles();
    if (!rules_.reads_as_before) {
        read_notes();
    }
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

// The heading's scale overrides that of the titles, which may still name the currency.
void PriceColumn::read_heading_and_titles() {
    const std::string heading = price_heading(table_, rules_);
    unit_words_ = heading_unit(heading, rules_);
    is_unit_clear_ = heading_.add(unit_words_);
    if (!rules_.reads_as_before) {
        for (const UnitMention& mention : unit_mentions(heading)) {
            is_unit_clear_ &=
                mention.unit.power.value_or(0) <= kPricePowerMax && heading_.add(mention.unit);
        }
    }
    if (!rules_.drops_joined_units) {
        const JoinedUnit joined = joined_unit(table_.cell(table_.header, "price").text);
        is_unit_clear_ &= joined.is_clear && heading_.add(joined.unit);
        unit_words_ +=
            is_unit_clear_ || upper_cell(joined.words) == unit_words_ ? "" : " " + joined.words;
    }
    unit_ = heading_;
    for (const SheetRow& title : table_.titles) {
        const SheetCell text{note_text(title, {})};
        for (UnitMention mention : units_in(text, rules_)) {
            if (!mention.is_certain) {
                notes_.try_emplace(mention, text.text);
                continue;
            }
            if (heading_.power) {
                mention.unit.power.reset();
            }
            if (!heading_.power || heading_.currencies.empty()) {
                is_unit_clear_ &= unit_.add(mention.unit);
                unit_words_ += mention.unit == PriceUnit() ? "" : " " + text.text;
            }
        }
    }
}

// A note below the header may cover some rows or all, so its unit is never applied.
void PriceColumn::read_notes() {
    std::vector<std::size_t> left_out = unit_columns_;  // a total has its own unit there
    if (const auto currency = table_.columns.find("currency"); currency != table_.columns.end()) {
        left_out.push_back(currency->second);
    }
    const auto note = [&](const std::string& text) {
        for (const UnitMention& mention : unit_mentions(text)) {
            notes_.try_emplace(mention, text);
        }
    };
    for (const SheetRow& row : table_.rows) {
        if (is_note_row(table_, row) && notes_.size() < kUnitNotesMax) {
            note(note_text(row, left_out));
        }
    }
    for (const std::size_t column : columns_beside_price(table_)) {
        const std::string heading = simplified_cell(table_.header.cells[column].text);
        if (heading.find(':') < heading.find('(') && mentions(heading, "单位|币种|unit|currency")) {
            note(heading);
        }
        remarks_.emplace_back(column, is_remark_heading(heading));
    }
}

Status PriceColumn::check_notes(const SheetRow& row, const PriceUnit& used, PriceUnit own) const {
    const auto refusal = [&](const std::string& text) {
        return fail(Code::kBadAmount,
                    language_.say(
                        "\"{0}\" names another unit or currency, or an unknown one; write the "
                        "right one into "
                        "the price's heading, like price (USD) or 成交价(人民币万元), and remove "
                        "that text",
                        "“{0}”中的单位或币种与价格不符或无法识别；请将正确的单位写入价格列的表头，"
                        "如 成交价(人民币万元)，并删除该文字",
                        text.size() > kQuotedNoteBytesMax ? "…" : text));
    };
    const PriceUnit own_currency{own.currencies, {}};
    if (!rules_.currency.empty()) {
        own.currencies.push_back(rules_.currency);
    }
    for (const auto& [mention, text] : notes_) {
        if (goes_against(mention.unit, used, mention.is_certain ? own_currency : own)) {
            return refusal(text);
        }
    }
    for (const auto& [column, is_remark] : remarks_) {
        const std::string text = plain_cell_at(row, column);
        const bool is_unit = std::ranges::count(unit_columns_, column) > 0;
        if (text.find_first_not_of("0123456789.,-/: ") == std::string::npos ||
            (!is_remark && text.size() > kUnitCellBytesMax)) {
            continue;
        }
        for (const UnitMention& mention : unit_mentions(is_unit ? "单位:" + text : text)) {
            // 万 or 万千 may be a clerk's name.
            const bool counts =
                is_remark || is_unit ||
                (mention.is_certain && has_letters(without_words(text, "万|千|百|十|分")));
            if (counts && goes_against(mention.unit, used, own)) {
                return refusal(plain_cell_at(table_.header, column) + "=" + text);
            }
        }
    }
    return {};
}

Result<CellNumber> PriceColumn::read_number(const std::string& digits, char sign) const {
    auto number = read_cell_number(digits, sign, language_);
    if (!number && !rules_.has_options &&
        (read_cell_number(digits, '.', {}) || read_cell_number(digits, ',', {}))) {
        return fail(
            Code::kBadAmount,
            language_.say(
                "the decimal sign is unclear; write every price like 1200.00 or 1200.00:CNY",
                "小数点写法有歧义；请将价格统一写作 1200.00 或 1200.00:CNY 的形式"));
    }
    return number;
}

const char* PriceColumn::currency_advice() const {
    return rules_.has_options
               ? language_.say("the currency is unclear; name one in the row, or give --currency",
                               "币种不明确；请在该行写明一种币种，或指定 --currency")
               : language_.say(
                     "the currency is unclear; name one by its code, such as USD, in the cell, in "
                     "the heading or in a column currency",
                     "币种不明确；请在单元格、表头或“币种”列中写明一种币种，如 CNY");
}

Result<RowPrice> PriceColumn::read(const SheetRow& row) const {
    const SheetCell& cell = table_.cell(row, "price");
    const auto [digits, words] = split_price(cell);
    char sign = rules_.decimal_sign;
    for (const char* chinese : {"¥", "￥", "元", "万"}) {  // Chinese has no decimal comma
        if (cell.is_number ||
            (sign == 0 && (words + unit_words_).find(chinese) != std::string::npos)) {
            sign = '.';
        }
    }
    SANQUAN_TRY_ASSIGN(const auto number, read_number(digits, sign));
    if (words.find_first_of("-(") != std::string::npos) {
        return fail(Code::kBadAmount, language_.say("a price cannot be negative or in brackets",
                                                    "价格不能为负数或带括号"));
    }
    if (!are_unit_words(words)) {
        return fail(
            Code::kBadAmount,
            language_.say("only units and currencies may stand beside the number; write the exact "
                          "price, like 1,250.50",
                          "数字前后只能写单位或币种；请填写确切的价格，如 1,250.50"));
    }
    const std::string& stated = table_.cell(row, "currency").text;
    const std::string named = is_placeholder(stated) ? "" : unit_text(stated);
    std::string all_words = words + " " + named;
    PriceUnit own;
    bool is_clear = is_unit_clear_ && own.add(words) && own.add(named);
    for (const std::size_t column : unit_columns_) {  // 单位 may also hold a company or a measure
        const SheetCell beside{plain_cell_at(row, column)};
        for (const UnitMention& mention : units_in(beside, rules_)) {
            is_clear = is_clear && (!mention.is_certain || own.add(mention.unit));
            all_words += " " + beside.text;
        }
    }
    PriceUnit unit = unit_;
    if (!is_clear || !unit.add(own)) {
        return fail(
            Code::kBadAmount,
            language_.say(
                "unknown or conflicting units in cell, heading and title; keep one, like 万元 or "
                "USD: {0}",
                "单元格、表头与标题中的单位无法识别或相互矛盾；请只保留一种，如 万元 或 USD：{0}",
                plain_cell(all_words + " " + unit_words_)));
    }
    const std::string currency =
        unit.currency(rules_.currency.empty() ? "CNY" : upper_cell(rules_.currency));
    const bool is_left_out =
        table_.columns.contains("currency") && unit.currencies.empty() && rules_.currency.empty();
    if (currency.empty() || is_left_out) {
        return fail(Code::kBadAmount, currency_advice());
    }
    own.add(heading_);
    SANQUAN_TRY(check_notes(row, {{currency}, unit.power}, std::move(own)));
    SANQUAN_TRY_ASSIGN(const unsigned exponent, rules_.exponent_of(currency));
    SANQUAN_TRY_ASSIGN(
        const Amount amount,
        minor_units_of(number, static_cast<int>(exponent) + unit.power.value_or(0), language_));
    return RowPrice{amount, currency};
}

double PriceColumn::scale_of(std::size_t column) const {
    const auto own_power = [&](std::size_t of) {
        std::string heading = unit_text(table_.header.cells[of].text);
        heading = heading.substr(0, heading.find('/', heading.find('(')));  // 单价(元/万条)
        const auto power = price_unit_of(heading_unit(heading, rules_)).power;
        return power ? power : joined_unit(table_.header.cells[of].text).unit.power;
    };
    const std::size_t price = table_.columns.at("price");
    const int shared = column == price || !own_power(price) ? unit_.power.value_or(0) : 0;
    return std::pow(10.0, own_power(column).value_or(shared));
}

std::optional<double> PriceColumn::figure(const SheetRow& row, std::size_t column) const {
    if (column >= row.cells.size()) {
        return std::nullopt;
    }
    const SheetCell& cell = row.cells[column];
    const auto [digits, words] = split_price(cell);
    const char sign = cell.is_number || rules_.decimal_sign == 0 ? '.' : rules_.decimal_sign;
    const auto number = read_cell_number(digits, sign, language_);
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

}  // namespace sanquan::imports
