#include "client/books/invoice_file.h"

#include <algorithm>
#include <sstream>
#include <utility>

#include "client/books/invoice_total.h"
#include "client/books/invoice_values.h"
#include "client/import/sheets/cell_faults.h"
#include "client/import/sheets/cell_values.h"
#include "client/import/sheets/columns.h"
#include "client/import/sheets/total_cell.h"
#include "client/import/trades/cell_words.h"
#include "client/support/visible.h"
#include "ledger/display/word_tables.h"

namespace sanquan::books {
namespace {

constexpr const char* kNewNumber = "New invoice number";
constexpr const char* kNewNumberZh = "本次发票号码";
constexpr const char* kNewTotal = "New invoice total";
constexpr const char* kNewTotalZh = "本次价税合计";

std::vector<imports::SheetField> invoice_fields() {
    std::vector<imports::SheetField> fields;
    for (const WordRow& row : word_rows("invoice_headings")) {
        if (row[0].ends_with("-words")) {
            continue;
        }
        fields.push_back({.name = std::string(row[0]),
                          .is_required = row[0] == "number",
                          .headings = {},
                          .is_only_suggested = true});
        std::istringstream headings{std::string(row[1])};
        for (std::string heading; headings >> heading;) {
            fields.back().headings.push_back(heading);
        }
    }
    return fields;
}

bool has_column_to_fill(const imports::Sheet& sheet) {
    return std::ranges::any_of(sheet.rows, [](const imports::SheetRow& row) {
        return std::ranges::any_of(row.cells, [](const imports::SheetCell& cell) {
            return cell.text == kNewNumber || cell.text == kNewNumberZh;
        });
    });
}

// The tax system's export has one column for digital invoices, and one for those on paper.
imports::SheetTable with_paper_numbers(imports::SheetTable table) {
    const auto& headings = table.header.cells;
    const auto paper = std::ranges::find(headings, "发票号码", &imports::SheetCell::text);
    if (imports::plain_cell(table.cell(table.header, "number").text).starts_with("数电") &&
        paper != headings.end()) {
        table.columns["paper"] = static_cast<std::size_t>(paper - headings.begin());
    }
    return table;
}

class InvoiceTable {
  public:
    InvoiceTable(imports::SheetTable table, const Language& language)
        : table_(with_paper_numbers(std::move(table))),
          language_(language),
          totals_(table_, language) {}

    [[nodiscard]] imports::ColumnReport columns() const {
        imports::ColumnReport report = imports::report_columns(table_);
        // The guesses come from the headings of catalogues and sales, which do not fit invoices.
        report.suggestion.clear();
        for (auto& use : report.used) {
            use.field = use.field == "paper" ? "number" : use.field;
        }
        return report;
    }

    void read(InvoiceFile& file, RowFaults& faults) const {
        for (const imports::SheetRow& row : table_.rows) {
            const char* field = text(row, "number").empty() ? "paper" : "number";
            const std::string number = text(row, field);
            if (number.empty() || imports::says_total(number) || imports::begins_note(number) ||
                number == text(table_.header, field)) {
                continue;
            }
            if (imports::is_one_of(imports::upper_cell(text(row, "status")),
                                   "VOID|CANCELLED|作废|已作废") ||
                imports::is_one_of(imports::upper_cell(text(row, "void")),
                                   "Y|YES|TRUE|1|是|VOID|CANCELLED|作废|已作废")) {
                ++file.cancelled;
                continue;
            }
            faults.note(row.number, read_row(row, field, file.invoices.emplace_back()));
        }
    }

  private:
    [[nodiscard]] std::string text(const imports::SheetRow& row, const char* field) const {
        const std::string plain = imports::plain_cell(table_.cell(row, field).text);
        return !plain.starts_with('#') && imports::is_placeholder(plain) ? "" : plain;
    }

    // A number cell keeps fifteen digits, and drops the leading zeros of a paper invoice's eight.
    [[nodiscard]] Result<std::string> read_number(const imports::SheetCell& cell) const {
        if (imports::is_rounded_code(cell.text) ||
            (cell.is_number && (cell.text.size() > 15 || cell.text.size() < 8))) {
            return fail(
                Code::kBadRequest,
                language_.say(
                    "a spreadsheet seems to have lost digits of {0}; format the column as text, "
                    "and type the number again. If it is right, record it without --file",
                    "号码 {0} "
                    "疑似被表格软件丢失了位数；请将该列设为文本格式后重新填写。如号码无误，请不用 "
                    "--file 单独登记",
                    visible(cell.text)));
        }
        return read_invoice_number(cell.text, language_);
    }

    Status read_total(const imports::SheetRow& row, TypedInvoice& invoice) const {
        SANQUAN_TRY_ASSIGN(const InvoiceTotal total, totals_.read(row));
        if (total.is_negative && imports::is_one_of(text(row, "document"), "invoice|蓝字发票")) {
            return fail(Code::kBadAmount, language_.say("only a credit note can be negative",
                                                        "只有红字发票的金额可以为负"));
        }
        invoice.is_credit_note = invoice.is_credit_note || total.is_negative;
        invoice.total = total.units;
        SANQUAN_TRY_ASSIGN(invoice.currency, totals_.currency(row, invoice.currency));
        return {};
    }

    Status read_row(const imports::SheetRow& row, const char* number_field,
                    TypedInvoice& invoice) const {
        for (const auto& [field, column] : table_.columns) {
            SANQUAN_TRY(imports::check_cell(row, column, language_));
        }
        if (row.cells.size() > table_.header.cells.size() &&
            row.separators > table_.header.separators) {
            return fail(
                Code::kBadRequest,
                language_.say(
                    "it has more cells than the header; put quotes around a value with a comma",
                    "该行的单元格多于表头；含逗号的值请加引号"));
        }
        invoice.row = row.number;
        SANQUAN_TRY_ASSIGN(invoice.number, read_number(table_.cell(row, number_field)));
        // A credit code of digits alone may have been rounded too, and the name serves as well.
        invoice.customer = text(row, "customer");
        if (!text(row, "name").empty() &&
            (invoice.customer.empty() || imports::is_rounded_code(invoice.customer))) {
            invoice.customer = text(row, "name");
        }
        invoice.sale = text(row, "sale");
        if (invoice.customer.empty() && invoice.sale.empty()) {
            return fail(
                Code::kBadRequest,
                language_.say(
                    "the customer is missing; to name its column, add --columns customer=HEADING",
                    "缺少购买方；如需指定所在列，请加 --columns customer=列名"));
        }
        if (const std::string month = text(row, "month"); !month.empty()) {
            SANQUAN_TRY_ASSIGN(invoice.month, read_month(month, language_));
        }
        invoice.issuer = imports::upper_cell(text(row, "issuer"));
        const std::string currency = imports::upper_cell(text(row, "currency"));
        invoice.currency = imports::is_one_of(currency, "RMB|人民币") ? "CNY" : currency;
        invoice.is_credit_note =
            imports::mentions(imports::upper_cell(text(row, "document")), "CREDIT|红");
        return read_total(row, invoice);
    }

    imports::SheetTable table_;
    Language language_;
    InvoiceTotals totals_;
};

}  // namespace

void add_invoice_columns(std::vector<ReportSheet>& sheets, const Language& language) {
    for (ReportSheet& sheet : sheets) {
        if (sheet.name == "to_issue" || sheet.name == "items") {
            sheet.columns.insert(sheet.columns.begin(),
                                 {{"new_number", language.say(kNewNumber, kNewNumberZh), true},
                                  {"new_total", language.say(kNewTotal, kNewTotalZh), true}});
            for (Row& row : sheet.rows) {
                row.cells.insert(row.cells.begin(), 2, Cell());
            }
        }
    }
}

bool is_filled_in(const imports::Sheet& sheet) {
    if (!has_column_to_fill(sheet)) {
        return false;
    }
    const auto table =
        imports::find_table({sheet}, "", invoice_fields(), {}, {.prefers_earlier_heading = true});
    return !table || std::ranges::any_of(table->rows, [&](const imports::SheetRow& row) {
        return !table->cell(row, "number").text.empty();
    });
}

Result<InvoiceFile> read_invoice_file(std::vector<imports::Sheet> sheets,
                                      const std::string& sheet_name,
                                      const std::vector<std::string>& columns,
                                      const Language& language) {
    SANQUAN_TRY_ASSIGN(const auto fields,
                       imports::choose_headings(invoice_fields(), columns, language));
    // Our own workbook has two sheets to fill in. Any other file has one table, somewhere.
    std::vector<std::vector<imports::Sheet>> places;
    for (const imports::Sheet& sheet : sheets) {
        if (sheet_name.empty() && has_column_to_fill(sheet)) {
            places.push_back({sheet});
        }
    }
    const bool is_foreign = places.empty();
    if (is_foreign) {
        places.push_back(std::move(sheets));
    }
    InvoiceFile file;
    RowFaults faults(language);
    for (auto& place : places) {
        SANQUAN_TRY_ASSIGN(auto table,
                           imports::find_table(std::move(place), sheet_name, fields, language,
                                               {.prefers_earlier_heading = true}));
        const InvoiceTable invoices(std::move(table), language);
        invoices.read(file, faults);
        if (is_foreign) {
            file.columns = invoices.columns();
        }
    }
    SANQUAN_TRY(faults.verdict());
    if (file.invoices.empty() && file.cancelled == 0) {
        return fail(
            Code::kBadRequest,
            language.say("no row has an invoice number; fill in the column, and save the file",
                         "没有任何一行填写了发票号码；请填写后保存文件"));
    }
    return file;
}

}  // namespace sanquan::books
