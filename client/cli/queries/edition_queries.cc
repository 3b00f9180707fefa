#include "client/cli/queries/edition_queries.h"

#include <algorithm>
#include <iostream>
#include <memory>
#include <utility>
#include <vector>

#include "client/api/requests.h"
#include "client/cli/queries/edition_text.h"
#include "client/support/pages.h"
#include "client/support/reader.h"

namespace sanquan::cli {
namespace {

constexpr std::uint32_t kEditionPageMax = 500;

struct EditionQueryFlags {
    std::string asset;
    std::uint32_t number = 0;
    std::string as;
    std::string order;
    std::uint32_t limit = 30;
    std::uint32_t before = 0;
    bool all = false;
};

struct EditionList {
    api::Series series;
    std::vector<api::Edition> editions;  // ascending
    std::uint64_t before = 0;            // earlier editions exist below this number
};

Result<EditionList> load_newest_editions(Context& context, const EditionQueryFlags& flags) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    Progress progress(context, context.say("reading the editions", "正在读取版次"));
    auto request = api::ListEditions(flags.asset)
                       .order(flags.order)
                       .newest(true)
                       .limit(flags.all ? kEditionPageMax : flags.limit);
    EditionList list;
    list.before = flags.before;
    do {
        const std::uint64_t asked = list.before;
        if (asked != 0) {
            request.before(asked);
        }
        SANQUAN_TRY_ASSIGN(const auto page, request.get(patient(ledger)));
        list.series = page.series();
        list.editions.insert(list.editions.end(), page.editions().begin(), page.editions().end());
        list.before = page.next_before();
        if (asked != 0 && list.before >= asked) {
            return fail(Code::kBadAnswer, "the list of editions does not end");
        }
        progress.update(std::to_string(list.editions.size()));
    } while (flags.all && list.before != 0);
    std::ranges::reverse(list.editions);
    return list;
}

Status print_editions(Context& context, const EditionQueryFlags& flags) {
    SANQUAN_TRY_ASSIGN(const EditionList list, load_newest_editions(context, flags));
    if (context.json) {
        for (const api::Edition& edition : list.editions) {
            show(context, edition.json(), "");
        }
    } else {
        const bool has_story = list.series.live() || list.series.editions() > 1;
        std::cout << (list.editions.empty() ? context.say("no editions\n", "没有版次\n")
                                            : editions_table(context, list.editions))
                  << (has_story ? series_outlook(context, list.series) : "");
    }
    if (list.before != 0) {
        std::cerr << context.say("for earlier editions, add --before {0} or --all\n",
                                 "查看更早的版次请加 --before {0} 或 --all\n", list.before);
    }
    return {};
}

Status print_edition(Context& context, const EditionQueryFlags& flags) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    SANQUAN_TRY_ASSIGN(
        const auto answer,
        api::GetEdition(flags.asset, flags.number).order(flags.order).get(patient(ledger)));
    show(context, answer.json(), context.json ? "" : edition_page(context, answer.edition()));
    return {};
}

}  // namespace

void add_edition_queries(Subcommand& group, Context& context) {
    const auto flags = std::make_shared<EditionQueryFlags>();
    auto* list = group.add_command("list", "List an asset's newest editions", "列出资产的最新版次",
                                   "sanquan edition list 530000S0100000001S --as regulator");
    auto* one = group.add_command("show", "Show one edition", "查看一个版次",
                                  "sanquan edition show 530000S0100000001S 1 --as regulator");
    for (Subcommand* command : {list, one}) {
        command->add_options({{"asset", &flags->asset, "Asset code", "资产编码", mandatory()}});
    }
    one->add_options(
        {{"edition", &flags->number, "The edition's number", "版次编号", mandatory()}});
    for (Subcommand* command : {list, one}) {
        command->add_options({
            {"--as", &flags->as, "Organisation to query as (alias or id)",
             "查询方机构（别名或编号）"},
            {"--order", &flags->order, "Also say what the licence of this order includes",
             "同时显示该订单的许可是否包含各版次", only_with("--as")},
        });
    }
    list->add_options({
        {"--limit", &flags->limit, "Editions to list", "列出的版次数",
         from_to(1U, kEditionPageMax)},
        {"--before", &flags->before, "Only editions below this number", "仅列出该编号之前的版次"},
        {"--all", &flags->all, "List all editions", "列出全部版次"},
    });
    on_call(list, context, [&context, flags] { return print_editions(context, *flags); });
    on_call(one, context, [&context, flags] { return print_edition(context, *flags); });
}

}  // namespace sanquan::cli
