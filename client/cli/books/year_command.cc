// `sanquan report year`: the node's reports of one year, all at one height, as a printable page and a workbook.
#include <algorithm>
#include <filesystem>
#include <map>
#include <memory>

#include "client/books/report_tables.h"
#include "client/cli/books/commands.h"
#include "client/cli/books/month_page.h"
#include "client/cli/books/year_charts.h"
#include "client/cli/desk/table_query.h"
#include "client/import/trades/cell_words.h"
#include "client/support/reader.h"
#include "client/support/visible.h"
#include "ledger/base/number.h"

namespace sanquan::cli {
namespace {

struct YearFlags {
    std::string year;
    std::string as;
    std::filesystem::path folder;
};

Result<std::string> year_named(Context& context, const std::string& typed) {
    const unsigned running =
        parse_whole<unsigned>(date_text(context.ledger_time(), Zone()).substr(0, 4)).value_or(0);
    if (typed.empty() || typed == "last" || typed == "去年") {
        return std::to_string(typed.empty() ? running : running - 1);
    }
    const unsigned year = parse_whole<unsigned>(typed).value_or(0);
    if (year < 2000 || year > running) {
        return fail(Code::kBadRequest,
                    context.say("{0}: write a year from 2000 to {1}, or last",
                                "{0}：请填写 2000 至 {1} 的年份，或“去年”", typed, running));
    }
    return std::to_string(year);
}

// Several reports have a table "totals" or "platforms", and a workbook needs distinct titles.
void add_year_sheets(const Context& context, const api::Tables& answer, MonthPage& page) {
    static const std::map<std::string, std::string> kTitles{
        {"market-day/totals", "Turnover"},
        {"market-trend/trend", "Months"},
        {"market-day/sellers", "Top sellers"},
        {"market-day/buyers", "Top buyers"},
        {"targets/provided", "Obtainable datasets"},
        {"targets/recorded", "Targets by recorded batches"},
        {"targets/repeats", "Series that repeat their bytes"},
        {"catalogue/totals", "Catalogue"},
        {"catalogue/sectors", "Catalogue by sector"},
        {"platforms/totals", "Platforms against the target"},
        {"scorecard/platforms", "Scores of platforms"},
        {"scorecard/authorities", "Scores of authorities"}};
    for (books::ReportSheet& sheet : books::make_sheets(answer, context, Zone())) {
        if (sheet.name == "scope") {
            for (const books::Row& row : sheet.rows) {
                if (!row.cells.empty() && std::ranges::count(page.notes, row.cells[0].text) == 0) {
                    page.notes.push_back(row.cells[0].text);
                }
            }
            continue;
        }
        if (sheet.name == "provided" && answer.name() != "targets") {
            continue;  // three reports have it
        }
        sheet.name = answer.name() + '/' + sheet.name;
        if (sheet.name == "disclosure/disclosures" && sheet.rows.empty()) {
            page.notes.emplace_back(context.say(
                "Nobody has made a disclosure, so there is no declared revenue to compare.",
                "尚无机构作出年度披露，故没有可对比的申报收入。"));
        }
        if (!context.chinese && kTitles.contains(sheet.name)) {
            sheet.title = kTitles.at(sheet.name);
        }
        if (std::ranges::count(page.sheets, sheet.title, &books::ReportSheet::title) > 0) {
            sheet.title += ' ' + answer.name();
        }
        for (books::Column& column : sheet.columns) {
            column.is_technical =
                (column.is_technical && !imports::is_one_of(column.name, "asset|sales|kind")) ||
                imports::is_one_of(column.name,
                                   "statement|plan|cites|franchise|unit|"
                                   "end|rows|transactions|span_ms|threshold");
        }
        page.sheets.push_back(std::move(sheet));
    }
}

// Returns the market's report, whose height all the others share.
Result<api::Tables> load_year(Context& context, const YearFlags& flags, MonthPage& page) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    std::string end = flags.year + "-12-31";
    const auto load = [&](const std::string& report,
                          std::map<std::string, std::string> typed) -> Result<api::Tables> {
        TableQuery query;
        query.path = "/v1/reports/" + report;
        query.typed = std::move(typed);
        query.typed.insert({{"from", flags.year + "-01-01"}, {"to", end}});
        SANQUAN_TRY_ASSIGN(const auto pages, load_table_pages(context, ledger, query));
        return books::join_pages(pages);
    };
    SANQUAN_TRY_ASSIGN(auto market, load("market-day", {{"top", "20"}}));
    if (market.from_height() > market.height()) {
        return fail(Code::kBadRequest,
                    context.say("the ledger has no block in {0}; name another year",
                                "账本在 {0} 年没有区块；请指定其他年份", flags.year));
    }
    end = std::to_string(market.height());
    std::vector<api::Tables> trends;
    for (const auto& total : market.tables().front().rows()) {
        SANQUAN_TRY_ASSIGN(const auto money, api::Money::read(total.json()));
        if (const std::string currency = money.currency(); !currency.empty()) {
            SANQUAN_TRY_ASSIGN(trends.emplace_back(),
                               load("market-trend", {{"currency", currency}, {"step", "month"}}));
        }
    }
    add_year_sheets(context, books::join_pages(trends), page);
    add_year_sheets(context, market, page);
    for (const char* report : {"targets", "disclosure", "catalogue", "platforms", "plan",
                               "scorecard", "money", "alerts"}) {
        auto loaded = load(report, {});
        const Code code = loaded ? Code::kOk : loaded.error().code;
        if (code == Code::kForbidden) {
            page.notes.push_back(context.say("The report “{0}” is hidden from you, and left out.",
                                             "贵方无权查看报表“{0}”，故未列入。", report));
        } else if (code == Code::kHistoryPruned) {
            page.notes.push_back(
                context.say("The report “{0}” is left out, because this node lacks its blocks.",
                            "该节点缺少所需区块，报表“{0}”未列入。", report));
        } else {
            SANQUAN_TRY_ASSIGN(const auto answer, std::move(loaded));
            add_year_sheets(context, answer, page);
        }
    }
    return market;
}

// A sheet, so that the workbook says what it rests on and leaves out, as the page does.
books::ReportSheet year_notes(const Context& context, const api::Tables& market,
                              const MonthPage& page) {
    std::vector<std::string> notes = page.notes;
    notes.emplace_back(
        context.say("Value is the gross that reached the payees. Net is that less the refunds of "
                    "the same period, and decides the ranks. Money in escrow counts in neither.",
                    "成交额为已付给收款方的总额；净额为其减去同期退款，排名以净额为准。托管中的款项"
                    "均不计入。"));
    notes.emplace_back(
        context.say("One node computed these figures. The page leaves out empty tables and ids, "
                    "which the workbook has.",
                    "以上数据由单个节点计算。打印页不含空表和编号，完整内容见工作簿。"));
    notes.push_back(context.say("State root: {0}", "状态根：{0}", market.state_root()));
    books::ReportSheet sheet{
        "year/notes", context.say("Notes", "编制说明"), {{"note", context.say("Note", "说明")}}};
    for (const std::string& note : notes) {
        sheet.rows.emplace_back().cells.push_back({note});
    }
    return sheet;
}

Status save_year(Context& context, YearFlags flags) {
    context.zone = Zone();  // the policy's year is China's
    SANQUAN_TRY_ASSIGN(flags.year, year_named(context, flags.year));
    MonthPage page;
    page.title = context.say("The data market in {0}", "{0} 年度数据市场报告", flags.year);
    SANQUAN_TRY_ASSIGN(const auto market, load_year(context, flags, page));
    page.notes.push_back(context.say("Blocks {0} to {1}, as of {2}.", "区块 {0} 至 {1}，截至 {2}。",
                                     market.from_height(), market.height(),
                                     time_text({market.time_ms()}, Zone())));
    std::ranges::stable_partition(page.sheets, [](const books::ReportSheet& sheet) {
        return imports::is_one_of(sheet.name, "market-day/totals|targets/targets|targets/provided");
    });
    page.charts = make_year_charts(context, page.sheets);
    page.sheets.push_back(year_notes(context, market, page));
    const std::string stem = (flags.folder / ("report-" + flags.year)).string();
    SANQUAN_TRY(write_page_and_workbook(context, page, stem));

    std::string text = tables_screen(context, market,
                                     {.columns = {"trades", "value", "refunded", "net"},
                                      .spare = {},
                                      .as = {},
                                      .only_table = "totals"});
    for (const std::string& note : page.notes) {
        text.append(visible(note)) += '\n';
    }
    text += context.say("Saved the workbook {0}.xlsx and the printable page {0}.html\n",
                        "已保存工作簿 {0}.xlsx 和打印页 {0}.html\n", stem);
    show(context,
         {{"workbook", stem + ".xlsx"},
          {"page", stem + ".html"},
          {"height", std::to_string(market.height())},
          {"totals", market.tables().front().rows().json()},
          {"notes", boost::json::array(page.notes.begin(), page.notes.end())}},
         text);
    return {};
}

}  // namespace

void add_year_command(Subcommand& reports, Context& context) {
    const auto flags = std::make_shared<YearFlags>();
    auto* command =
        reports.add_command("year", "Save the year's report as a printable page and a workbook",
                            "将年度报告保存为打印页和工作簿",
                            "sanquan report year --as regulator\n"
                            "  sanquan report year last -o reports --lang zh --as regulator");
    command->add_options({
        {"year", &flags->year, "2026 or last (default: this year so far)",
         "2026 或 去年（默认为本年至今）"},
        {"-o,--out", &flags->folder, "Folder for the two files (default: this one)",
         "保存两个文件的目录（默认为当前目录）"},
        {"--as", &flags->as, "Ask as this organisation", "以该机构的身份查询"},
    });
    on_call(command, context, [&context, flags] { return save_year(context, *flags); });
}

}  // namespace sanquan::cli
