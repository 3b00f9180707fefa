// `sanquan asset search`: finds datasets by words and filters, and counts them.
#include <chrono>
#include <iostream>
#include <map>

#include "client/api/answers.h"
#include "client/api/request.h"
#include "client/api/requests.h"
#include "client/cli/queries/commands.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/record_text.h"
#include "client/support/aliases.h"
#include "client/support/directory.h"
#include "client/support/pages.h"
#include "client/support/patience.h"
#include "client/support/reader.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

constexpr auto kIndexWait = std::chrono::minutes(5);

struct SearchFilter {
    const char* name;
    const char* english;
    const char* chinese;
};
constexpr SearchFilter kSearchFilters[] = {
    {"sector", "Only this sector (code or name)", "仅该行业（代码或名称）"},
    {"region", "Only this region (code or name)", "仅该地区（代码或名称）"},
    {"owner", "Only this owner", "仅该所有权人"},
    {"publisher", "Only this publisher", "仅该发布单位"},
    {"catalogue", "Only this source catalogue", "仅该来源目录"},
    {"license", "Only this licence, as --counts shows it", "仅该许可（写法见 --counts）"},
    {"format", "Only this format, such as text/csv", "仅该格式，如 text/csv"},
    {"access", "PUBLIC, RESTRICTED_PUBLIC or NON_PUBLIC",
     "PUBLIC、RESTRICTED_PUBLIC 或 NON_PUBLIC"},
    {"status", "Only this status, such as ASSET_CERTIFIED", "仅该状态，如 ASSET_CERTIFIED"},
    {"gone", "true or false: whether its catalogue has dropped it",
     "true 或 false：是否已从来源目录撤下"}};

struct SearchFlags {
    std::vector<std::string> words;
    std::map<std::string, std::string> filters;
    std::string as;
    std::string cursor;
    unsigned limit = 20;
    bool all = false;
    bool counts = false;
};

Result<std::string> search_target(Context& context, const SearchFlags& flags) {
    auto filters = flags.filters;
    SANQUAN_TRY_ASSIGN(filters["sector"], context.directory().sector_code(filters["sector"]));
    SANQUAN_TRY_ASSIGN(filters["region"], context.directory().region_code(filters["region"]));
    SANQUAN_TRY_ASSIGN(filters["owner"], organisation_named(context, filters["owner"]));
    std::string words;
    for (const std::string& word : flags.words) {
        words += word + ' ';
    }
    api::ListAssets request;
    request.require("q", words);  // even an empty q makes the list a search
    for (const auto& [name, value] : filters) {
        request.set(name, value);
    }
    return request.facets(flags.counts).limit(flags.all ? 500 : flags.limit).target();
}

Result<api::AssetPage> get_hits(const Context& context, client::LedgerClient& ledger,
                                const std::string& target) {
    Progress progress(
        context, context.say("waiting for the node's search index", "正在等待节点建立搜索索引"));
    return api::AssetPage::read(
        ask_patiently([&] { return ledger.get(target); }, Patience(progress, kIndexWait)));
}

void show_hits(const Context& context, const api::AssetPage& page) {
    std::vector<std::vector<std::string>> rows{
        {context.say("asset", "资产编码"), context.say("title", "名称"),
         context.say("publisher", "发布单位"), context.say("status", "状态")}};
    for (const api::AssetEntry& hit : page.assets()) {
        if (context.json) {
            show(context, hit.json(), "");
            continue;
        }
        rows.push_back({visible(hit.code()), value_text(context, "title", hit.title().json()),
                        visible(hit.publisher()),
                        value_text(context, "status", json::string(hit.effective_status())) +
                            (hit.gone() ? context.say(" (gone)", "（已撤下）") : "")});
    }
    std::cout << (rows.size() > 1 ? table(context, rows) : "");
}

std::string counts_text(const Context& context, const api::MapOfListOfFacetCount& facets) {
    std::vector<std::vector<std::string>> rows{{context.say("filter", "筛选项"),
                                                context.say("datasets", "数量"),
                                                context.say("value", "取值")}};
    for (const SearchFilter& filter : kSearchFilters) {
        const std::string name = filter.name;
        const bool is_id = name == "sector" || name == "region" || name == "owner";
        for (const api::FacetCount& item : facets.of(name)) {
            const std::string value = is_id ? value_text(context, name, json::string(item.value()))
                                            : visible(item.value());
            rows.push_back({"--" + name, value_text(context, "count", item.count()),
                            value.empty() ? context.say("(not stated)", "（未注明）") : value});
        }
    }
    return rows.size() > 1 ? table(context, rows) : "";
}

Status search_assets(Context& context, const SearchFlags& flags) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    SANQUAN_TRY_ASSIGN(const std::string target, search_target(context, flags));
    std::string cursor = flags.cursor;
    api::AssetPage page;
    do {
        SANQUAN_TRY_ASSIGN(
            page, get_hits(context, ledger, api::with_parameter(target, "cursor", cursor)));
        if (flags.counts) {
            json::object counts = page.json();
            counts.erase("assets");
            counts.erase("next_cursor");
            show(context, counts, context.json ? "" : counts_text(context, page.facets()));
            cursor.clear();
            break;
        }
        show_hits(context, page);
        cursor = page.next_cursor();
    } while (flags.all && !cursor.empty());
    if (!context.json) {
        const std::string total = value_text(context, "count", page.total());
        std::cerr << (flags.as.empty()
                          ? context.say("{0} found; add --as ORG to include non-public assets\n",
                                        "{0} 条结果；加上 --as 机构，可搜索未公开的资产\n", total)
                          : context.say("{0} found\n", "{0} 条结果\n", total));
    }
    if (!cursor.empty()) {
        std::cerr << more_pages_line(context, cursor);
    }
    return {};
}

}  // namespace

void add_search_command(Subcommand& asset, Context& context) {
    const auto flags = std::make_shared<SearchFlags>();
    auto* command = asset.add_command("search", "Find assets by words, in Chinese or English",
                                      "按中英文关键词搜索资产",
                                      "sanquan asset search air quality --format text/csv\n"
                                      "  sanquan asset search --counts --as regulator");
    command->add_options(
        {{"words", &flags->words, "Words that must all occur", "须全部出现的关键词"}});
    for (const SearchFilter& filter : kSearchFilters) {
        command->add_option(std::string("--") + filter.name, flags->filters[filter.name],
                            context.say(filter.english, filter.chinese));
    }
    command->add_options({
        {"--counts", &flags->counts, "Count the matches by each filter", "按各筛选项统计结果数量"},
        {"--as", &flags->as, "Organisation to query as", "查询方机构"},
        {"--limit", &flags->limit, "Records per page", "每页记录数", from_to(1, 500)},
        {"--cursor", &flags->cursor, "Continue from the previous page", "从上一页结束处继续"},
        {"--all", &flags->all, "Fetch all pages", "获取所有页"},
    });
    on_call(command, context, [&context, flags] { return search_assets(context, *flags); });
}

}  // namespace sanquan::cli
