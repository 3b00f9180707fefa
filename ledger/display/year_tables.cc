#include "ledger/display/year_tables.h"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <sstream>

#include "ledger/base/amount.h"
#include "ledger/base/assert.h"
#include "ledger/base/number.h"
#include "ledger/display/paper.h"
#include "ledger/display/word_tables.h"

namespace sanquan {
namespace {

using books::CellKind;
using books::ReportSheet;

// The cells of a row of words/year_tables.tsv.
constexpr std::size_t kTable = 0;
constexpr std::size_t kSection = 1;
constexpr std::size_t kForm = 2;
constexpr std::size_t kColumns = 3;
constexpr std::size_t kInEnglish = 4;
constexpr std::size_t kInChinese = 5;

constexpr std::size_t kPrintedRowsMax = 40;
constexpr std::size_t kMonthBytes = 7;
constexpr std::size_t kDayBytes = 10;

const std::vector<WordRow>& year_layouts() {
    static const std::vector<WordRow> rows = word_rows("year_tables");
    return rows;
}

ReportSheet laid_out(const YearReport& report, const WordRow& layout, ReportSheet sheet) {
    std::istringstream names{std::string(layout[kColumns])};
    std::istringstream headings{std::string(layout[report.chinese ? kInChinese : kInEnglish])};
    std::getline(headings, sheet.title, '|');
    std::vector<books::Column> columns;
    for (books::Column column; std::getline(names, column.name, '|');) {
        std::getline(headings, column.heading, '|');
        columns.push_back(column);
    }
    return with_columns(sheet, columns);
}

// A sector without data still has a score. A ceiling or a disclosure of zero is a statement, and stays.
void drop_zero_rows(ReportSheet& sheet) {
    std::erase_if(sheet.rows, [&](const books::Row& row) {
        std::string figures;
        for (std::size_t at = 0; at < row.cells.size(); ++at) {
            if (is_figure(row.cells[at]) && sheet.columns[at].name != "score") {
                figures += row.cells[at].text;
            }
        }
        return !figures.empty() && figures.find_first_not_of("0.") == std::string::npos &&
               !sheet.name.starts_with("disclosure/") && sheet.name != "plan/plans";
    });
}

void put_in_words(const YearReport& report, ReportSheet& sheet) {
    std::map<std::string, std::string> sectors;
    const ReportSheet catalogue = sheet_named(report.sheets, "catalogue/sectors");
    for (const books::Row& row : catalogue.rows) {
        sectors[cell_named(catalogue, row, "sector").text] =
            cell_named(catalogue, row, "name").text;
    }
    for (books::Row& row : sheet.rows) {
        for (std::size_t at = 0; at < row.cells.size(); ++at) {
            const std::string& column = sheet.columns[at].name;
            std::string& text = row.cells[at].text;
            if (column == "sector" && sectors.contains(text)) {
                text = sectors.at(text);
            } else if (row.cells[at].kind == CellKind::kTime) {
                text = text.substr(0, column == "start" ? kMonthBytes : kDayBytes);
            } else if (at == 0 && column == "currency" && text.empty()) {
                text = year_words(report, "free");
            }
        }
    }
}

void add_total_of_counts(ReportSheet& sheet, bool chinese) {
    books::Row total{{{paper_word("total", chinese)}}, true};
    for (std::size_t at = 1; at < sheet.columns.size(); ++at) {
        std::uint64_t sum = 0;
        for (const books::Row& row : sheet.rows) {
            sum += parse_whole<std::uint64_t>(row.cells[at].text).value_or(0);
        }
        total.cells.push_back({std::to_string(sum), CellKind::kNumber});
    }
    sheet.rows.push_back(total);
}

// The paper is handed on, so it counts the alerts and names no suspect.
ReportSheet alerts_by_rule(const ReportSheet& alerts) {
    std::map<std::string, std::uint64_t> counts;
    for (const books::Row& row : alerts.rows) {
        std::string rule = cell_named(alerts, row, "rule").text;
        std::ranges::replace(rule, '-', ' ');
        ++counts[rule];
    }
    ReportSheet sheet{alerts.name, "", {{"rule", ""}, {"alerts", ""}}};
    for (const auto& [rule, count] : counts) {
        sheet.rows.emplace_back().cells = {{rule}, {std::to_string(count), CellKind::kNumber}};
    }
    return sheet;
}

ReportSheet in_currency(ReportSheet sheet, const std::string& currency) {
    std::erase_if(sheet.rows, [&](const books::Row& row) {
        return cell_named(sheet, row, "currency").text != currency;
    });
    return sheet;
}

// As wide as an Amount, and signed because refunds may exceed sales.
__extension__ using BarLength = __int128;

// In minor units: a chart has one currency, so all its amounts have the same number of decimals.
BarLength bar_length(const ReportSheet& sheet, const books::Row& row, std::string_view column) {
    constexpr auto kLongest = static_cast<BarLength>(Amount::kMax);
    const std::string decimal = cell_named(sheet, row, column).text;
    BarLength length = 0;
    for (const char digit : decimal) {
        if (digit >= '0' && digit <= '9') {
            length = length < kLongest / 10 ? 10 * length + (digit - '0') : kLongest;
        }
    }
    return decimal.starts_with('-') ? -length : length;
}

// With one decimal. Huge amounts are divided first, so that nothing overflows.
std::string bar_percent(BarLength length, BarLength longest) {
    constexpr int kWhole = 1000;
    if (length <= 0 || longest <= 0) {
        return "0";
    }
    length = std::min(length, longest);
    const auto tenths = static_cast<int>(longest > INT64_MAX ? length / (longest / kWhole)
                                                             : length * kWhole / longest);
    return std::to_string(tenths / 10) + '.' + std::to_string(tenths % 10);
}

std::vector<std::string> bars_of(const ReportSheet& sheet) {
    BarLength longest = 0;
    for (const books::Row& row : sheet.rows) {
        longest = std::max(longest, bar_length(sheet, row, "value"));
    }
    std::vector<std::string> bars;
    for (const books::Row& row : sheet.rows) {
        std::string& svg = bars.emplace_back("<svg aria-hidden=true>");
        for (const auto& [column, colour] :
             {std::pair("value", "#c3d3e6"), std::pair("net", "#1f4e86")}) {
            svg.append("<rect height=100% width=")
                .append(bar_percent(bar_length(sheet, row, column), longest));
            svg.append("% fill=").append(colour).append(" />");
        }
        svg += "</svg>";
    }
    return bars;
}

std::string year_charts(const YearReport& report, const WordRow& layout) {
    const ReportSheet totals = sheet_named(report.sheets, "market-day/totals");
    std::string html;
    for (const books::Row& total : totals.rows) {
        const std::string currency = cell_named(totals, total, "currency").text;
        ReportSheet sheet = laid_out(
            report, layout, in_currency(sheet_named(report.sheets, layout[kTable]), currency));
        drop_zero_rows(sheet);
        if (currency.empty() || sheet.rows.empty()) {
            continue;
        }
        put_in_words(report, sheet);
        if (sheet.name == "market-day/sectors") {
            std::ranges::stable_sort(sheet.rows, std::greater<>(), [&](const books::Row& row) {
                return bar_length(sheet, row, "net");
            });
        }
        const std::vector<std::string> bars = bars_of(sheet);
        sheet.title = year_words(report, "brackets", {sheet.title, currency});
        append_totals(sheet, in_currency(totals, currency), year_words(report, "all"));
        html.append("<figure>").append(paper_table(sheet, bars)).append("</figure>\n");
    }
    return html;
}

}  // namespace

std::string year_words(const YearReport& report, std::string_view name,
                       const std::vector<std::string>& values) {
    static const std::vector<WordRow> rows = word_rows("year_report");
    const auto row = std::ranges::find_if(rows, [&](const WordRow& one) { return one[0] == name; });
    if (row == rows.end()) {
        return std::string(name);
    }
    std::string text;
    std::string_view rest = (*row)[report.chinese ? 2 : 1];
    for (auto at = rest.find('{'); at != std::string_view::npos; at = rest.find('{')) {
        text.append(rest.substr(0, at))
            .append(values.at(static_cast<std::size_t>(rest[at + 1] - '0')));
        rest.remove_prefix(rest.find('}') + 1);
    }
    return text.append(rest);
}

ReportSheet year_table(const YearReport& report, std::string_view name) {
    const auto layout = std::ranges::find_if(
        year_layouts(), [&](const WordRow& one) { return one[kTable] == name; });
    SANQUAN_ASSERT(layout != year_layouts().end());
    ReportSheet sheet = sheet_named(report.sheets, name);
    sheet = laid_out(report, *layout, name == "alerts/alerts" ? alerts_by_rule(sheet) : sheet);
    if (name == "targets/targets") {  // other tables have the figures without a target
        std::erase_if(sheet.rows, [&](const books::Row& row) {
            return cell_named(sheet, row, "target").text.empty();
        });
    }
    drop_zero_rows(sheet);
    put_in_words(report, sheet);
    const std::size_t rows = sheet.rows.size();
    if ((*layout)[kForm] == "counts" && rows > 0) {
        add_total_of_counts(sheet, report.chinese);
    }
    if (rows > kPrintedRowsMax) {
        sheet.rows.erase(sheet.rows.begin() + kPrintedRowsMax,
                         sheet.rows.begin() + static_cast<std::ptrdiff_t>(rows));
        sheet.title = year_words(
            report, "cut", {sheet.title, std::to_string(kPrintedRowsMax), std::to_string(rows)});
    }
    return sheet;
}

std::string year_section(const YearReport& report, std::string_view section) {
    std::string html;
    for (const WordRow& layout : year_layouts()) {
        if (layout[kSection] == section) {
            html += layout[kForm] == "chart" ? year_charts(report, layout)
                                             : paper_table(year_table(report, layout[kTable]));
        }
    }
    return html;
}

}  // namespace sanquan
