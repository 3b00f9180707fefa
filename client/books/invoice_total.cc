#include "client/books/invoice_total.h"

#include <algorithm>
#include <set>
#include <string_view>

#include "client/books/unread_money.h"
#include "client/import/sheets/cell_faults.h"
#include "client/import/sheets/cell_values.h"
#include "client/import/sheets/column_report.h"
#include "client/import/sheets/heading_parts.h"
#include "client/import/trades/cell_words.h"
#include "client/support/money_text.h"
#include "client/support/visible.h"

namespace sanquan::books {
namespace {

// A table's totals come from one source: `total`, or `net` with `tax`, or `amount`.
void choose_money_columns(imports::SheetTable& table) {
    auto& columns = table.columns;
    const auto says = [&table](const char* field, std::string_view kind) {
        return !table.choices.contains(field) &&
               heading_has(table.cell(table.header, field).text, kind);
    };
    // Headings are matched without their notes, but the note of 金额（不含税） decides what it is.
    for (const char* field : {"total", "amount"}) {
        if (says(field, "net-words")) {
            columns.emplace("net", columns.at(field));
            columns.erase(field);
        }
    }
    if (says("amount", "gross-words")) {
        columns.emplace("total", columns.at("amount"));
    }
    if (says("tax", "count-words")) {
        columns.erase("tax");
    }
    if (columns.contains("net") && table.choices.contains("net") &&
        !table.choices.contains("total")) {
        columns.erase("total");
    }
    if (columns.contains("total") || table.choices.contains("total")) {
        columns.erase("net");
        columns.erase("amount");
    }
    columns.erase(columns.contains("net") ? "amount" : "tax");
}

}  // namespace

InvoiceTotals::InvoiceTotals(imports::SheetTable& table, const Language& language)
    : table_(table), language_(language) {
    choose_money_columns(table);
    std::set<char> signs;
    for (const char* field : {"new-total", "total", "net", "tax", "amount"}) {
        if (!table.columns.contains(field)) {
            continue;
        }
        imports::mark_doubtful_amounts(table.rows, table.columns.at(field));
        for (const imports::SheetRow& row : table.rows) {
            signs.insert(
                imports::decimal_sign_of(imports::plain_cell(table.cell(row, field).text)));
        }
    }
    signs.erase('\0');
    decimal_sign_ = signs.size() == 1 ? *signs.begin() : '\0';
    // With `--columns total=`, the user has said that the file holds no totals.
    if (table.choices.contains("total") && !table.columns.contains("total")) {
        return;
    }
    auto headings = table.header.cells;
    for (const imports::SheetRow& row : table.rows) {
        headings.resize(std::max(headings.size(), row.cells.size()));
    }
    for (std::size_t i = 0; i < headings.size(); ++i) {
        const bool is_read =
            std::ranges::any_of(table.columns, [i](const auto& one) { return one.second == i; });
        if (!is_read) {
            unread_.push_back(i);
        }
    }
}

Result<InvoiceTotal> InvoiceTotals::read(const imports::SheetRow& row) const {
    const auto is_filled = [&](const char* field) {
        const std::string cell = imports::plain_cell(table_.cell(row, field).text);
        return !cell.empty() && !imports::is_placeholder(cell);
    };
    SANQUAN_TRY_ASSIGN(InvoiceTotal total,
                       read_cell(row, is_filled("new-total") ? "new-total" : "total"));
    if (!total.units.empty()) {
        return total;
    }
    if (is_filled("net") || is_filled("tax")) {
        return add_tax(row);
    }
    SANQUAN_TRY(check_no_other_money(row));
    return read_cell(row, "amount");
}

Result<std::string> InvoiceTotals::currency(const imports::SheetRow& row,
                                            const std::string& stated) const {
    std::set<std::string> named{stated};
    for (const char* field : {"new-total", "total", "net", "tax", "amount"}) {
        if (const std::string& cell = table_.cell(row, field).text; !cell.empty()) {
            named.insert(currency_named(table_.cell(table_.header, field).text));
            named.insert(currency_named(cell));
        }
    }
    named.erase("");
    if (named.size() > 1) {
        return fail(
            Code::kBadAmount,
            language_.say("the row and its headings name two currencies, {0} and {1}; keep one",
                          "该行及其表头出现了 {0} 和 {1} 两个币种；请只保留一个",
                          visible(*named.begin()), visible(*named.rbegin())));
    }
    return named.empty() ? "" : *named.begin();
}

Result<InvoiceTotal> InvoiceTotals::read_cell(const imports::SheetRow& row,
                                              const char* field) const {
    if (imports::mentions(imports::simplified_cell(table_.cell(table_.header, field).text),
                          "万|千|thousand|thousands")) {
        return fail(Code::kBadAmount,
                    language_.say("give the total in yuan", "价税合计请以元为单位"));
    }
    const imports::SheetCell& cell = table_.cell(row, field);
    std::string typed = imports::plain_cell(imports::without_words(cell.text, "¥|￥|元|CNY|RMB"));
    if (typed.starts_with('(') && typed.ends_with(')')) {
        typed = '-' + typed.substr(1, typed.size() - 2);
    }
    InvoiceTotal total;
    if (typed.starts_with('-') && typed.size() > 1) {
        total.is_negative = true;
        typed = imports::plain_cell(typed.substr(1));
    }
    if (!typed.empty()) {
        SANQUAN_TRY_ASSIGN(
            auto number,
            imports::read_cell_number(typed, cell.is_number ? '.' : decimal_sign_, language_));
        number.fraction.erase(number.fraction.find_last_not_of('0') + 1);
        total.units = number.whole + (number.fraction.empty() ? "" : ".") + number.fraction;
    }
    return total;
}

Result<InvoiceTotal> InvoiceTotals::add_tax(const imports::SheetRow& row) const {
    SANQUAN_TRY_ASSIGN(InvoiceTotal net, read_cell(row, "net"));
    const std::string& written = table_.cell(row, "tax").text;
    // An exempt invoice prints stars in place of its VAT.
    if (!net.units.empty() && (written == "***" || cell_says(written, "exempt-words"))) {
        return net;
    }
    SANQUAN_TRY_ASSIGN(const InvoiceTotal tax, read_cell(row, "tax"));
    if (net.units.empty() || tax.units.empty() ||
        (net.is_negative != tax.is_negative && !imports::says_nothing(tax.units))) {
        return fail(Code::kBadAmount,
                    language_.say("give both the sum before VAT and the VAT, with the same sign; "
                                  "--columns tax=HEADING or total=HEADING names another column",
                                  "不含税金额和税额须同时填写，且正负一致；"
                                  "可用 --columns tax=列名 或 total=列名 指定其他列"));
    }
    const auto decimals_of = [](const std::string& units) {
        const std::size_t point = units.find('.');
        return point == std::string::npos ? 0U : static_cast<unsigned>(units.size() - point - 1);
    };
    const unsigned decimals = std::max(decimals_of(net.units), decimals_of(tax.units));
    SANQUAN_TRY_ASSIGN(const Amount before, parse_decimal(net.units, decimals));
    SANQUAN_TRY_ASSIGN(const Amount added, parse_decimal(tax.units, decimals));
    SANQUAN_TRY_ASSIGN(const Amount sum, before.plus(added));
    std::string units = decimal_text(sum.to_string(), decimals);
    std::erase(units, ',');
    return InvoiceTotal{units, net.is_negative};
}

Status InvoiceTotals::check_no_other_money(const imports::SheetRow& row) const {
    const std::string amount = imports::plain_cell(table_.cell(row, "amount").text);
    const auto other = std::ranges::find_if(unread_, [&](std::size_t column) {
        const auto text_in = [column](const imports::SheetRow& one) {
            return column < one.cells.size() ? one.cells[column].text : "";
        };
        return UnreadCell{text_in(table_.header), text_in(row)}.casts_doubt_on(amount);
    });
    if (other == unread_.end()) {
        return {};
    }
    const std::string heading = visible(imports::column_name(table_, *other));
    const auto option = [this](const char* field, std::size_t column) {
        return visible(imports::columns_option(table_, {{field, column}}));
    };
    if (amount.empty()) {
        return fail(Code::kBadAmount,
                    language_.say(
                        "it has no total, and the column '{0}' was not read. If that is the total "
                        "with VAT, add {1}; to invoice all that is open, add --columns total=",
                        "该行没有价税合计，且“{0}”列未被读取。如该列即价税合计，请加 {1}；"
                        "如按全部待开票金额登记，请加 --columns total=",
                        heading, option("total", *other)));
    }
    const std::size_t column = table_.columns.at("amount");
    return fail(Code::kBadAmount,
                language_.say("beside the column '{0}', '{1}' may not be the total. If it includes "
                              "VAT, add {2}; otherwise add {3}",
                              "表中另有“{0}”列，无法确定“{1}”是否为价税合计。"
                              "如已含税，请加 {2}；如不含税，请加 {3}",
                              heading, visible(imports::column_name(table_, column)),
                              option("total", column), option("net", column)));
}

}  // namespace sanquan::books
