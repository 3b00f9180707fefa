#include "client/cli/books/year_charts.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <map>

#include "client/cli/proofs/cover_sheet.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kChartBarsMax = 12;
constexpr std::string_view kChartStyle = R"(<style>
.charts { display: grid; grid-template-columns: 1fr 1fr; gap: 0 3em }
figure { margin: 0; break-inside: avoid }
.bars { display: grid; grid-template-columns: fit-content(32%) 1fr auto auto; gap: 4px 10px; align-items: center; font-size: 10px }
.bars svg { width: 100%; height: 13px }
</style>
)";

struct ChartBar {
    std::string label;
    std::string gross;
    std::string net;
};

// Only for drawing: the figures that people read never pass through floating point.
double bar_length(std::string decimal) {
    std::erase(decimal, ',');
    return std::strtod(decimal.c_str(), nullptr);
}

std::map<std::string, std::vector<ChartBar>> bars_by_currency(const books::ReportSheet& sheet,
                                                              const char* label) {
    std::map<std::string, std::vector<ChartBar>> bars;
    for (const books::Row& row : sheet.rows) {
        const auto cell = [&](const char* name) {
            const auto column = std::ranges::find(sheet.columns, name, &books::Column::name);
            return column == sheet.columns.end()
                       ? std::string()
                       : visible(row.cells[static_cast<std::size_t>(column - sheet.columns.begin())]
                                     .text);
        };
        bars[cell("currency")].push_back({cell(label), cell("value"), cell("net")});
    }
    bars.erase("");  // free trades
    return bars;
}

std::string bar_chart(const Language& language, const std::string& title,
                      const std::vector<ChartBar>& bars) {
    double longest = 0;
    for (const ChartBar& bar : bars) {
        longest = std::max(longest, bar_length(bar.gross));
    }
    const auto percent = [&](const std::string& sum) {
        return longest > 0 ? std::max(0.0, 100 * bar_length(sum) / longest) : 0.0;
    };
    std::string html = "<figure>" + html_element("h2", title) +
                       "<div class=\"bars\"><span></span><span></span>" +
                       html_element("b", language.say("Gross (pale)", "总额（浅色）"), "sum") +
                       html_element("b", language.say("Net (dark)", "净额（深色）"), "sum");
    for (const ChartBar& bar : bars) {
        html += html_element("span", bar.label);
        html += fmt::format(
            R"(<svg aria-hidden="true"><rect width="{:.1f}%" height="13" fill="#c3d3e6"/>)"
            R"(<rect width="{:.1f}%" height="13" fill="#1f4e86"/></svg>)",
            percent(bar.gross), percent(bar.net));
        html += html_element("span", bar.gross, "sum");
        html += html_element("span", bar.net, "sum");
    }
    return html + "</div></figure>\n";
}

}  // namespace

std::string make_year_charts(const Language& language,
                             const std::vector<books::ReportSheet>& sheets) {
    const std::map<std::string, const char*> labels{{"market-trend/trend", "start"},
                                                    {"market-day/sectors", "name"},
                                                    {"market-day/sellers", "party"},
                                                    {"market-day/buyers", "party"}};
    std::string html = std::string(kChartStyle) + "<div class=\"charts\">\n";
    for (const books::ReportSheet& sheet : sheets) {
        if (!labels.contains(sheet.name)) {
            continue;
        }
        for (auto& [currency, bars] : bars_by_currency(sheet, labels.at(sheet.name))) {
            if (sheet.name == "market-trend/trend") {
                for (ChartBar& bar : bars) {
                    bar.label = bar.label.substr(0, 7);
                }
            } else {
                std::ranges::stable_sort(bars, std::greater<>(),
                                         [](const ChartBar& bar) { return bar_length(bar.net); });
            }
            const std::string title =
                bars.size() > kChartBarsMax
                    ? language.say("{0} ({1}, the first {2})", "{0}（{1}，前 {2} 名）", sheet.title,
                                   currency, kChartBarsMax)
                    : language.say("{0} ({1})", "{0}（{1}）", sheet.title, currency);
            bars.resize(std::min(bars.size(), kChartBarsMax));
            html += bar_chart(language, title, bars);
        }
    }
    return html + "</div>\n";
}

}  // namespace sanquan::cli
