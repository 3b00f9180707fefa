// `sanquan report year`: the node's reports of one year, all at one height, as a printable page and a workbook.
#include <algorithm>
#include <filesystem>
#include <map>
#include <memory>

#include "client/api/requests.h"
#include "client/books/report_tables.h"
#include "client/cli/books/commands.h"
#include "client/cli/books/month_page.h"
#include "client/cli/reports/table_query.h"
#include "client/import/trades/cell_words.h"
#include "client/support/aliases.h"
#include "client/support/pages.h"
#include "client/support/progress.h"
#include "client/support/reader.h"
#include "client/support/visible.h"
#include "ledger/base/number.h"
#include "ledger/display/year_paper.h"

namespace sanquan::cli {
namespace {

struct YearFlags {
    std::string year;
    std::string at;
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
void add_year_sheets(const Context& context, const api::Tables& answer, YearReport& page) {
    static const std::map<std::string, std::string> kTitles{
        {"market-day/totals", "Turnover"},
        {"market-trend/trend", "Months"},
        {"market-day/sellers", "Top sellers"},
        {"market-day/buyers", "Top buyers"},
        {"targets/provided", "Obtainable datasets"},
        {"targets/recorded", "Targets by recorded batches"},
        {"targets/repeats", "Series that repeat their bytes"},
        {"complaints/sellers", "Complaints"},
        {"catalogue/totals", "Catalogue"},
        {"catalogue/sectors", "Catalogue by sector"},
        {"platforms/totals", "Platforms against the target"},
        {"scorecard/platforms", "Scores of platforms"},
        {"scorecard/authorities", "Scores of authorities"}};
    for (books::ReportSheet& sheet : books::make_sheets(answer, context, Zone())) {
        if (sheet.name == "provided" && answer.name() != "targets") {
            continue;  // three reports have it
        }
        sheet.name = answer.name() + '/' + sheet.name;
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

Result<std::string> year_issuer(Context& context, client::LedgerClient& ledger,
                                const std::string& as) {
    SANQUAN_TRY_ASSIGN(const std::string id, organisation_named(context, as));
    SANQUAN_TRY_ASSIGN(const auto found, api::get_organisation(patient(ledger), id));
    const auto name = found.organisation().name();
    return (context.chinese && !name.zh().empty()) || name.en().empty() ? name.zh() : name.en();
}

// The name that `sanquan report` has for the report at `path`.
std::string year_part_name(const std::string& path) { return path.substr(path.rfind('/') + 1); }

// Returns the market's report, whose height all the others share.
Result<api::Tables> load_year(Context& context, const YearFlags& flags, YearReport& page) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    std::string end = flags.year + "-12-31";
    Progress progress(context, context.say("making the year's report", "正在生成年度报告"));
    int parts = 0;
    const auto load = [&](const std::string& path,
                          std::map<std::string, std::string> typed) -> Result<api::Tables> {
        progress.update(
            context.say("part {0}, {1}", "第 {0} 部分（{1}）", ++parts, year_part_name(path)));
        TableQuery query;
        query.path = path;
        query.typed = std::move(typed);
        query.typed.insert({{"from", flags.year + "-01-01"}, {"to", end}});
        if (!flags.at.empty()) {
            query.typed["at"] = flags.at;
        }
        SANQUAN_TRY_ASSIGN(const auto pages, load_table_pages(context, ledger, query));
        return books::join_pages(pages);
    };
    SANQUAN_TRY_ASSIGN(auto market, load(api::GetMarketDay::kPath, {{"top", "20"}}));
    if (market.from_height() > market.height()) {
        return fail(Code::kBadRequest,
                    context.say("the ledger has no block in {0}; name another year",
                                "账本在 {0} 年没有区块；请指定其他年份", flags.year));
    }
    end = std::to_string(market.height());
    page.height = {market.height()};
    page.time = {market.time_ms()};
    page.state_root = market.state_root();
    SANQUAN_TRY_ASSIGN(page.issuer, year_issuer(context, ledger, flags.as));
    std::vector<api::Tables> trends;
    for (const auto& total : market.tables().front().rows()) {
        SANQUAN_TRY_ASSIGN(const auto money, api::Money::read(total.json()));
        if (const std::string currency = money.currency(); !currency.empty()) {
            SANQUAN_TRY_ASSIGN(
                trends.emplace_back(),
                load(api::GetMarketTrend::kPath, {{"currency", currency}, {"step", "month"}}));
        }
    }
    add_year_sheets(context, books::join_pages(trends), page);
    add_year_sheets(context, market, page);
    for (const char* path :
         {api::GetTargetsReport::kPath, api::GetDisclosureReport::kPath,
          api::GetComplaintsReport::kPath, api::GetCatalogueReport::kPath,
          api::GetPlatformsReport::kPath, api::GetPlanReport::kPath, api::GetScorecard::kPath,
          api::GetMoneyReport::kPath, api::GetAlertsReport::kPath}) {
        auto loaded = load(path, {});
        if (!loaded && year_does_without(loaded.error().code)) {
            page.left_out[year_part_name(path)] = loaded.error().code;
        } else {
            SANQUAN_TRY_ASSIGN(const auto answer, std::move(loaded));
            add_year_sheets(context, answer, page);
        }
    }
    return market;
}

// A sheet, so that the workbook says what it rests on and leaves out, as the page does.
books::ReportSheet year_notes(const Context& context, const YearReport& page,
                              std::vector<std::string> notes) {
    notes.push_back(year_definitions(page));
    notes.push_back(context.say("One node computed these figures. State root: {0}",
                                "以上数据由单个节点计算。状态根：{0}", page.state_root));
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
    YearReport page{
        .year = flags.year, .chinese = context.chinese, .issued = context.ledger_time()};
    SANQUAN_TRY_ASSIGN(const auto market, load_year(context, flags, page));
    const std::string html = year_paper(page);
    std::vector<std::string> notes = year_gaps(page);
    notes.push_back(context.say("Blocks {0} to {1}, as of {2}.", "区块 {0} 至 {1}，截至 {2}。",
                                market.from_height(), market.height(),
                                time_text({market.time_ms()}, Zone())));
    std::ranges::stable_partition(page.sheets, [](const books::ReportSheet& sheet) {
        return imports::is_one_of(sheet.name, "market-day/totals|targets/targets|targets/provided");
    });
    std::erase_if(page.sheets, [](const auto& sheet) { return sheet.name.ends_with("/scope"); });
    page.sheets.push_back(year_notes(context, page, notes));
    const std::string stem = (flags.folder / ("report-" + flags.year)).string();
    SANQUAN_TRY(write_page_and_workbook(html, page.sheets, stem));

    std::string text = tables_screen(context, market,
                                     {.columns = {"trades", "value", "refunded", "net"},
                                      .spare = {},
                                      .as = {},
                                      .only_table = "totals"});
    for (const std::string& note : notes) {
        text.append(visible(note)) += '\n';
    }
    text += context.say("Saved the workbook {0}.xlsx and the printable page {0}.html\n",
                        "已保存工作簿 {0}.xlsx 和打印页 {0}.html\n", stem);
    show(context,
         {{"workbook", stem + ".xlsx"},
          {"page", stem + ".html"},
          {"height", std::to_string(market.height())},
          {"totals", market.tables().front().rows().json()},
          {"notes", boost::json::array(notes.begin(), notes.end())}},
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
        {"--at", &flags->at, "End at this height or time, to repeat an earlier report",
         "截至该高度或时间，用于复核已出具的报告"},
        {"--as", &flags->as, "Ask as this organisation", "以该机构的身份查询"},
    });
    on_call(command, context, [&context, flags] { return save_year(context, *flags); });
}

}  // namespace sanquan::cli
