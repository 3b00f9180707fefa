#include "ledger/display/year_paper.h"

#include <algorithm>
#include <string_view>

#include "ledger/display/paper.h"
#include "ledger/display/time_text.h"
#include "ledger/display/year_tables.h"

namespace sanquan {
namespace {

bool year_has(const YearReport& report, std::string_view table) {
    return std::ranges::count(report.sheets, table, &books::ReportSheet::name) > 0;
}

std::vector<std::string> turnover_sentences(const YearReport& report) {
    std::vector<std::string> lines;
    const books::ReportSheet totals = sheet_named(report.sheets, "market-day/totals");
    for (const books::Row& row : totals.rows) {
        const auto cell = [&](const char* name) { return cell_named(totals, row, name).text; };
        if (!cell("currency").empty()) {
            lines.push_back(
                year_words(report, "turnover",
                           {cell("currency"), cell("net"), cell("refunded"), cell("trades")}));
        }
    }
    return lines.empty() ? std::vector{year_words(report, "no_turnover")} : lines;
}

std::vector<std::string> year_conclusion(const YearReport& report) {
    std::vector<std::string> lines = turnover_sentences(report);
    if (year_has(report, "market-day/scope")) {
        lines.push_back(year_words(report, "partial"));
    }
    // A table that the node refused gets a note instead, because its counts are not zero.
    const auto tell_totals = [&](const char* sentence, const char* table) {
        const books::ReportSheet sheet = year_table(report, table);
        std::vector<std::string> counts;
        for (std::size_t at = 1; at < sheet.columns.size(); ++at) {
            counts.push_back(sheet.rows.empty() ? "0" : sheet.rows.back().cells[at].text);
        }
        if (year_has(report, table)) {
            lines.push_back(year_words(report, sentence, counts));
        }
    };
    tell_totals("provided", "targets/provided");
    tell_totals("complained", "complaints/sellers");
    tell_totals("alerted", "alerts/alerts");
    if (const books::ReportSheet targets = year_table(report, "targets/targets");
        !targets.rows.empty()) {
        const auto met = std::ranges::count_if(targets.rows, [&](const books::Row& row) {
            return cell_named(targets, row, "met").text == (report.chinese ? "是" : "yes");
        });
        lines.push_back(
            year_words(report, "met", {std::to_string(met), std::to_string(targets.rows.size())}));
    }
    lines.push_back(year_words(report, "running", {time_text(report.time, Zone())}));
    return lines;
}

}  // namespace

bool year_does_without(Code refusal) {
    return refusal == Code::kForbidden || refusal == Code::kHistoryPruned ||
           refusal == Code::kNoSuchResource || refusal == Code::kUnsupported;
}

std::vector<std::string> year_gaps(const YearReport& report) {
    std::vector<std::string> notes;
    if (year_has(report, "market-day/scope")) {
        notes.push_back(year_words(report, "partial"));
    }
    const books::ReportSheet scope = sheet_named(report.sheets, "disclosure/scope");
    for (const books::Row& row : scope.rows) {
        notes.push_back(cell_named(scope, row, "note").text);
    }
    if (year_has(report, "disclosure/disclosures") &&
        sheet_named(report.sheets, "disclosure/disclosures").rows.empty()) {
        notes.push_back(year_words(report, "undisclosed"));
    }
    for (const auto& [name, refusal] : report.left_out) {
        const char* lack = refusal == Code::kHistoryPruned ? "pruned" : "unknown";
        notes.push_back(year_words(report, refusal == Code::kForbidden ? "hidden" : lack,
                                   {year_words(report, name)}));
    }
    return notes;
}

std::string year_definitions(const YearReport& report) { return year_words(report, "definitions"); }

std::string year_paper(const YearReport& report) {
    const auto word = [&](std::string_view name) { return year_words(report, name); };
    const std::string height = std::to_string(report.height.value);
    Paper paper{.title = year_words(report, "title", {report.year}),
                .issuer = report.issuer,
                .date = date_text(report.issued, Zone()),
                .conclusion = year_conclusion(report),
                .checks = {word("repeat"), word("compare")},
                .facts = {{word("command"), year_words(report, "line", {report.year, height})},
                          {word("block"), year_words(report, "brackets",
                                                     {height, time_text(report.time, Zone())})},
                          {word("root"), report.state_root}}};
    for (const char* section : {"trade", "public", "oversight", "policy"}) {
        const std::string tables = year_section(report, section);
        paper.body += html_element("h2", word(section));
        paper.body += tables.empty() ? html_element("p", word("nothing")) : tables;
    }
    std::vector<std::string> notes = year_gaps(report);
    notes.insert(notes.end(), {year_definitions(report), word("layout")});
    paper.body += paper_list(word("notes"), notes);
    return paper_html(paper, report.chinese);
}

}  // namespace sanquan
