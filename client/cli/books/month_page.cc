#include "client/cli/books/month_page.h"

#include <algorithm>

#include "client/books/workbook_writer.h"
#include "client/import/trades/cell_words.h"
#include "client/support/visible.h"
#include "client/support/wait_notice.h"
#include "client/support/write_file.h"

namespace sanquan::cli {
namespace {

// BOUND: the whole page must stay within what a verifier reads.
constexpr std::size_t kPrintedTableBytesMax = 1U << 20U;
constexpr std::string_view kMonthStyle = R"(<style>
@page { size: A4 landscape; margin: 10mm }
body { font-size: 12px; max-width: 80rem }
h1 { font-size: 20px }
h2 { font-size: 14px; margin: 1.5em 0 .4em; break-after: avoid }
table { width: 100%; border-collapse: collapse; font-size: 10px; line-height: 1.35; overflow-wrap: normal }
th, td { border: 1px solid #d5dae1; padding: 3px 4px; text-align: left; vertical-align: top }
th { background: #eef2f6; text-align: center }
td:not(.long) { word-break: keep-all }
tr, footer { break-inside: avoid }
.sum { text-align: right; white-space: nowrap; font-variant-numeric: tabular-nums }
.day { min-width: 10ch }
.long { overflow-wrap: anywhere; min-width: 10.5ch }
.total { font-weight: 600 }
@media print { body { margin: 0; padding: 0 } table { font-size: 9px } }
</style>
)";

// The title, or another column or table, says the same.
bool is_repeated_column(const books::ReportSheet& sheet, const std::string& name) {
    if (sheet.name == "to_issue" || sheet.name == "to_receive") {
        return name == "month" ||
               name.starts_with(sheet.name == "to_issue" ? "issuer" : "customer");
    }
    if (imports::is_one_of(sheet.name, "items|prepaid") &&
        imports::is_one_of(name, "paid|vat_outside|invoiced|corrects")) {
        return true;
    }
    return imports::is_one_of(name,
                              "party|month|issuer_code|customer_code|invoice_status|vat_basis");
}

const char* printed_class(const books::Cell& cell) {
    constexpr std::size_t kUnbrokenBytesMax = 15;
    if (cell.kind == books::CellKind::kText) {
        return cell.text.size() > kUnbrokenBytesMax ? "long" : "";
    }
    return cell.kind == books::CellKind::kDay || cell.kind == books::CellKind::kTime ? "day"
                                                                                     : "sum";
}

std::string printed_table(const Context& context, const books::ReportSheet& sheet) {
    std::string html = html_element("h2", sheet.title) + "<table>\n<thead><tr>";
    std::vector<std::size_t> shown;
    for (std::size_t at = 0; at < sheet.columns.size(); ++at) {
        const books::Column& column = sheet.columns[at];
        if (!column.is_technical && !is_repeated_column(sheet, column.name) &&
            std::ranges::any_of(sheet.rows,
                                [&](const auto& row) { return !row.cells[at].text.empty(); })) {
            shown.push_back(at);
            html += html_element("th", column.heading);
        }
    }
    html += "</tr></thead>\n";
    std::size_t printed = 0;
    for (; printed < sheet.rows.size() && html.size() < kPrintedTableBytesMax; ++printed) {
        const books::Row& row = sheet.rows[printed];
        html += row.is_total ? "<tr class=\"total\">" : "<tr>";
        for (const std::size_t at : shown) {
            html += html_element("td", visible(row.cells[at].text), printed_class(row.cells[at]));
        }
        html += "</tr>\n";
    }
    html += "</table>\n";
    if (printed < sheet.rows.size()) {
        html += html_element(
            "p", context.say("These are the first {0} of {1} rows. The workbook has all.",
                             "以上为 {1} 行中的前 {0} 行，全部内容见工作簿。", printed,
                             sheet.rows.size()));
    }
    return html;
}

}  // namespace

std::string make_month_page(const Context& context, const MonthPage& page) {
    std::string html = page_opening(context, page.title, kMonthStyle);
    for (const std::string& note : page.notes) {
        html += html_element("p", note);
    }
    for (const books::ReportSheet& sheet : page.sheets) {
        html += sheet.rows.empty() ? "" : printed_table(context, sheet);
    }
    if (!page.enclosures.empty()) {
        html += "<footer>\n" +
                html_element("h2", context.say("Voucher of the closing balance", "期末余额凭证")) +
                voucher_notice(context, page.enclosures.back().fact) + "</footer>\n";
    }
    for (const Enclosure& enclosure : page.enclosures) {
        html += enclosure_html(enclosure.voucher);
    }
    return html + "</html>\n";
}

Status write_page_and_workbook(const std::string& page,
                               const std::vector<books::ReportSheet>& sheets,
                               const std::filesystem::path& stem) {
    const Wait wait("writing the workbook", "正在写入工作簿");
    SANQUAN_TRY_ASSIGN(const Bytes workbook, books::make_workbook(sheets));
    std::error_code shown_by_writing;
    std::filesystem::create_directories(stem.parent_path(), shown_by_writing);
    SANQUAN_TRY(replace_file(stem.string() + ".xlsx", workbook));
    return replace_file(stem.string() + ".html", page);
}

}  // namespace sanquan::cli
