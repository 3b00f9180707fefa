#include "client/books/invoice_file.h"

#include <algorithm>
#include <sstream>
#include <utility>

#include "client/books/invoice_lines.h"
#include "client/books/invoice_total.h"
#include "client/books/invoice_values.h"
#include "client/books/unread_money.h"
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

    void read(InvoiceFile& file, const InvoiceFileOptions& options, RowFaults& faults) const {
        std::vector<TypedInvoice> lines;
        for (const imports::SheetRow& row : table_.rows) {
            const char* field = text(row, "number").empty() ? "paper" : "number";
            const std::string number = text(row, field);
            if (number.empty() || imports::says_total(number) || imports::begins_note(number) ||
                number == text(table_.header, field)) {
                continue;
            }
            if (std::ranges::count(options.skipped,
                                   read_invoice_number(number, language_).value_or(number)) > 0) {
                continue;
            }
            const auto state = read_state(row);
            TypedInvoice& line = lines.emplace_back();
            line.state = state.value_or(InvoiceState::kValid);
            const Status status =
                state ? read_row(row, field, line) : Status(tl::unexpected(state.error()));
            // A void form may be blank, and only its number matters.
            faults.note(row.number, line.state == InvoiceState::kVoid ? Status() : status);
        }
        // The tax system's sheet of lines gives each its own total.
        const auto joined = join_lines(
            lines, options.adds_equal_lines || table_.columns.contains("line"), language_);
        file.invoices.insert(file.invoices.end(), joined.begin(), joined.end());
    }

  private:
    [[nodiscard]] Result<InvoiceState> read_state(const imports::SheetRow& row) const {
        const auto says = [&](const char* field, const char* kind) {
            return cell_says(text(row, field), kind);
        };
        if (says("status", "void-words") || says("void", "void-words") ||
            says("void", "yes-words")) {
            return InvoiceState::kVoid;
        }
        if (says("status", "reversed-words") || says("status", "partly-words")) {
            return says("status", "partly-words") ? InvoiceState::kPartlyReversed
                                                  : InvoiceState::kReversed;
        }
        for (const char* field : {"status", "void"}) {
            if (!text(row, field).empty() && !says(field, "valid-words") &&
                (std::string_view(field) == "status" || !says(field, "no-words"))) {
                return fail(Code::kBadRequest,
                            language_.say("the status '{0}' is unknown; write valid, void, "
                                          "reversed or partly reversed, "
                                          "or ignore the column with --columns {1}=",
                                          "无法识别状态“{0}”；请改为 正常、已作废、已红冲-全额 或 "
                                          "已红冲-部分，或加 --columns {1}= 忽略该列",
                                          visible(text(row, field)), field));
            }
        }
        return InvoiceState::kValid;
    }

    // The rate and the reversed number stand in columns that may also cast doubt on the total, so they are not fields.
    Status read_notes(const imports::SheetRow& row, TypedInvoice& invoice) const {
        for (std::size_t i = 0; i < std::min(row.cells.size(), table_.header.cells.size()); ++i) {
            const std::string cell = imports::plain_cell(row.cells[i].text);
            if (invoice.is_credit_note && invoice.reverses.empty()) {
                invoice.reverses = reversed_in_remark(cell);
            }
            const bool is_rate = cell.size() > 1 && cell.ends_with('%') &&
                                 cell.find_first_not_of(imports::kCellDigits) == cell.size() - 1;
            if ((is_rate || cell_says(cell, "exempt-words")) &&
                heading_has(table_.header.cells[i].text, "rate-words")) {
                invoice.rates.insert(is_rate ? cell : "exempt");
            }
        }
        if (invoice.is_credit_note && !text(row, "reverses").empty()) {
            SANQUAN_TRY_ASSIGN(invoice.reverses, read_number(table_.cell(row, "reverses")));
        }
        return {};
    }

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
        invoice.is_negative = total.is_negative;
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
            imports::mentions(imports::upper_cell(text(row, "document")), "CREDIT|红") ||
            cell_says(text(row, "positive"), "no-words");
        SANQUAN_TRY(read_total(row, invoice));
        return read_notes(row, invoice);
    }

    imports::SheetTable table_;
    Language language_;
    InvoiceTotals totals_;
};

}  // namespace

void add_invoice_columns(std::vector<ReportSheet>& sheets, const Language& language) {
    for (ReportSheet& sheet : sheets) {
        if (sheet.name == "to_issue" || sheet.name == "items" || sheet.name == "prepaid") {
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
                                      const Language& language, const InvoiceFileOptions& options) {
    SANQUAN_TRY_ASSIGN(const auto fields,
                       imports::choose_headings(invoice_fields(), columns, language));
    // Our own workbook has several sheets to fill in. Any other file has one table, somewhere.
    std::vector<std::vector<imports::Sheet>> places;
    for (const imports::Sheet& sheet : sheets) {
        if (sheet_name.empty() && has_column_to_fill(sheet)) {
            places.push_back({sheet});
        }
    }
    const bool is_foreign = places.empty();
    if (is_foreign) {
        // The tax system's workbook lists the same invoices twice: by line, and as a whole.
        const auto whole = std::ranges::find(sheets, "发票基础信息", &imports::Sheet::name);
        places.push_back(sheet_name.empty() && whole != sheets.end() ? std::vector{*whole}
                                                                     : std::move(sheets));
    }
    InvoiceFile file;
    RowFaults faults(language);
    for (auto& place : places) {
        SANQUAN_TRY_ASSIGN(auto table,
                           imports::find_table(std::move(place), sheet_name, fields, language,
                                               {.prefers_earlier_heading = true}));
        const InvoiceTable invoices(std::move(table), language);
        invoices.read(file, options, faults);
        if (is_foreign) {
            file.columns = invoices.columns();
        }
    }
    SANQUAN_TRY(faults.verdict());
    if (file.invoices.empty() && options.skipped.empty()) {
        return fail(
            Code::kBadRequest,
            language.say("no row has an invoice number; fill in the column, and save the file",
                         "没有任何一行填写了发票号码；请填写后保存文件"));
    }
    link_red_invoices(file.invoices);
    return file;
}

}  // namespace sanquan::books
