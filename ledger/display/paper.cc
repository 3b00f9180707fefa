#include "ledger/display/paper.h"

#include <algorithm>
#include <cstddef>

#include "ledger/base/assert.h"
#include "ledger/display/visible_text.h"
#include "ledger/display/word_tables.h"

namespace sanquan {
namespace {

constexpr std::string_view kPaperHead = R"(<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
)";
constexpr std::size_t kUnbrokenBytesMax = 18;

std::string paper_elements(std::string_view tag, const std::vector<std::string>& lines) {
    std::string html;
    for (const std::string& line : lines) {
        html += html_element(tag, visible_text(line));
    }
    return html;
}

std::string paper_facts(const PaperFacts& facts) {
    std::string html = "<dl>\n";
    for (const auto& [label, value] : facts) {
        html.append(html_element("dt", label)).append(html_element("dd", visible_text(value)));
    }
    return html + "</dl>\n";
}

const char* paper_class(const books::Cell& cell) {
    if (cell.kind == books::CellKind::kTime || cell.kind == books::CellKind::kDay) {
        return "time";
    }
    return cell.text.size() > kUnbrokenBytesMax ? "long" : "";
}

}  // namespace

// SECURITY: quotes are escaped too. Otherwise a title could pass for a data-voucher attribute.
std::string html_element(std::string_view tag, std::string_view text, std::string_view style) {
    std::string html = "<";
    html.append(tag).append(style.empty() ? "" : " class=").append(style) += '>';
    for (const char letter : text) {
        if (std::string_view("<>&\"'").find(letter) == std::string_view::npos) {
            html += letter;
        } else {
            html.append("&#").append(std::to_string(static_cast<int>(letter))) += ';';
        }
    }
    return html.append("</").append(tag).append(">\n");
}

std::string paper_word(std::string_view name, bool chinese) {
    static const std::vector<WordRow> rows = word_rows("paper");
    const auto row = std::ranges::find_if(rows, [&](const WordRow& one) { return one[0] == name; });
    SANQUAN_ASSERT(row != rows.end());
    return std::string((*row)[chinese ? 2 : 1]);
}

std::string paper_html(const Paper& paper, bool chinese) {
    const auto word = [&](std::string_view name) { return paper_word(name, chinese); };
    std::string html = "<!doctype html>\n<html lang=\"";
    html.append(chinese ? "zh-CN" : "en").append("\">\n").append(kPaperHead).append("<style>\n");
    for (const WordRow& rule : word_rows("paper_style")) {
        html.append(rule[0]).append(" { ").append(rule[1]).append(" }\n");
    }
    return html + "</style>\n" + html_element("title", paper.title) + "<header>\n" +
           html_element("h1", paper.title) +
           paper_facts({{word("issuer"), paper.issuer.empty() ? word("unsigned") : paper.issuer},
                        {word("date"), paper.date}}) +
           "</header>\n<section class=conclusion>\n" + html_element("h2", word("conclusion")) +
           paper_elements("p", paper.conclusion) + "</section>\n" + paper.body + "<footer>\n" +
           html_element("h2", word("verify")) + "<ol>\n" + paper_elements("li", paper.checks) +
           "</ol>\n" + paper_facts(paper.facts) + "</footer>\n";
}

std::string paper_list(std::string_view title, const std::vector<std::string>& lines) {
    return lines.empty()
               ? ""
               : html_element("h3", title) + "<ul>\n" + paper_elements("li", lines) + "</ul>\n";
}

std::string paper_table(const books::ReportSheet& sheet, const std::vector<std::string>& drawings) {
    if (sheet.rows.empty()) {
        return "";
    }
    std::string headings;
    std::vector<std::string> lines(sheet.rows.size());
    for (std::size_t at = 0; at < sheet.columns.size(); ++at) {
        if (std::ranges::all_of(sheet.rows,
                                [&](const auto& row) { return row.cells[at].text.empty(); })) {
            continue;
        }
        const bool has_figures = std::ranges::any_of(
            sheet.rows, [&](const auto& row) { return books::is_figure(row.cells[at]); });
        const bool draws = at == 0 && !drawings.empty();
        headings += html_element("th", sheet.columns[at].heading, has_figures ? "figure" : "");
        headings += draws ? "<th></th>" : "";
        for (std::size_t i = 0; i < lines.size(); ++i) {
            const books::Cell& cell = sheet.rows[i].cells[at];
            lines[i] += html_element("td", visible_text(cell.text),
                                     has_figures ? "figure" : paper_class(cell));
            if (draws) {
                lines[i].append("<td>").append(i < drawings.size() ? drawings[i] : "") += "</td>";
            }
        }
    }
    std::string html = html_element("h3", sheet.title) + "<div class=rows><table>\n<thead><tr>" +
                       headings + "</tr></thead>\n";
    for (std::size_t i = 0; i < lines.size(); ++i) {
        html.append(sheet.rows[i].is_total ? "<tr class=total>" : "<tr>").append(lines[i]) +=
            "</tr>\n";
    }
    return html + "</table></div>\n";
}

}  // namespace sanquan
