// Reading: `sanquan org show | list | balance`, `asset show | list | history | provenance`, `right list`,
// `market show | list`, `trade show | list`, `draft show | list`, `epoch list`, `record show`.
#include <CLI/CLI.hpp>
#include <boost/json/array.hpp>
#include <chrono>
#include <iostream>
#include <thread>

#include "client/cli/shell/command.h"
#include "client/cli/shell/reader.h"
#include "client/cli/shell/record_json.h"
#include "client/lib/ledger_client.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

// While the node builds its index of the history for somebody else it answers at once, with nothing.
constexpr auto kIndexPause = std::chrono::milliseconds(500);

struct QueryFlags {
    std::string first;
    std::string holder;
    std::string sector;
    std::string owner;
    std::string as;
    std::string at;
    std::string cursor;
    unsigned limit = 100;
    bool all = false;
};

Status ask(Context& context, const std::string& as, const std::string& target) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, as));
    SANQUAN_TRY_ASSIGN(const auto answer, ledger.get(target));
    show(context, answer, pretty_json(answer, 0));
    return {};
}

// Walks the pages of a list; each item is shown as one line or paragraph. `target` ends with ? or &.
Status ask_pages(Context& context, const QueryFlags& flags, const std::string& target,
                 const std::string& list) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    std::string cursor = flags.cursor;
    std::string missing_below;
    std::size_t shown = 0;
    do {
        const std::string page =
            target + "limit=" + std::to_string(flags.all ? 500 : flags.limit) +
            (cursor.empty() ? "" : "&cursor=" + client::percent_encode(cursor));
        SANQUAN_TRY_ASSIGN(const auto answer, ledger.get(page));
        for (const auto& item : answer.at(list).as_array()) {
            show(context, item.as_object(), pretty_json(item, 0) + "\n");
            ++shown;
        }
        cursor = member_text(answer, "next_cursor");
        missing_below = member_text(answer, "indexed_from");
        if (flags.all && !cursor.empty() && answer.contains("indexed_to") &&
            answer.at(list).as_array().empty()) {
            std::this_thread::sleep_for(kIndexPause);
        }
    } while (!cursor.empty() && flags.all);
    if (!missing_below.empty()) {
        std::cerr << context.say("this node has no records from blocks below ",
                                 "该节点没有此高度之前的记录：")
                  << missing_below
                  << context.say("; ask another with --node\n", "；请用 --node 询问其他节点\n");
    }
    if (!context.json && shown == 0 && cursor.empty()) {
        std::cerr << context.say("nothing to show", "没有记录")
                  << (flags.as.empty() ? context.say(" without --as ORG", "（未指定 --as 机构）")
                                       : "")
                  << '\n';
    }
    if (!cursor.empty()) {
        std::cerr << context.say("more: --cursor ", "更多：--cursor ") << cursor
                  << context.say(", or --all\n", "，或 --all\n");
    }
    return {};
}

CLI::App* group_of(CLI::App& app, const char* name) { return app.get_subcommand(name); }

using Target = std::function<std::string(const QueryFlags&, const client::Profile&)>;

struct Query {
    const char* group;
    const char* name;
    const char* about;
    const char* argument;
    const char* example;
    Target target;
    const char* list = nullptr;  // member of an answer that comes in pages
};

void add_page_flags(CLI::App* command, const Context& context, QueryFlags& flags) {
    command->add_option("--limit", flags.limit, context.say("Records per page", "每页记录数"))
        ->check(CLI::Range(1, 500));
    command->add_option("--cursor", flags.cursor,
                        context.say("Continue from the previous page", "从上一页结束处继续"));
    command->add_flag("--all", flags.all, context.say("Fetch all pages", "获取所有页"));
}

const char* argument_text(const Context& context, std::string_view argument) {
    return argument == "organisation" ? context.say("Alias or id", "别名或编号")
           : argument == "asset"      ? context.say("Asset code", "资产编码")
           : argument == "key" ? context.say("Such as network, or proposal/ for all proposals",
                                             "如 network；proposal/ 为全部提案")
                               : context.say("Id", "编号");
}

CLI::App* add_query(CLI::App& app, Context& context, const Query& query,
                    const std::shared_ptr<QueryFlags>& flags = std::make_shared<QueryFlags>()) {
    auto* command = group_of(app, query.group)->add_subcommand(query.name, query.about);
    command->add_option(query.argument, flags->first, argument_text(context, query.argument))
        ->required();
    command->add_option(
        "--as", flags->as,
        context.say("Organisation to query as (alias or id)", "查询方机构（别名或编号）"));
    command->footer(example_footer(
        context, std::string("sanquan ") + query.group + " " + query.name + " " + query.example));
    if (query.list != nullptr) {
        add_page_flags(command, context, *flags);
    }
    on_call(command, context, [&context, flags, query]() -> Status {
        SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
        const std::string target = query.target(*flags, *profile);
        return query.list == nullptr ? ask(context, flags->as, target)
                                     : ask_pages(context, *flags, target, query.list);
    });
    return command;
}

struct List {
    const char* group;
    const char* about;
    const char* path;    // with the question mark
    const char* member;  // of the answer
    const char* example;
    bool by_sector = false;
    bool by_owner = false;
};

void add_list(CLI::App& app, Context& context, const List& list) {
    const auto flags = std::make_shared<QueryFlags>();
    auto* command = group_of(app, list.group)->add_subcommand("list", list.about);
    if (list.by_sector) {
        command->add_option("--sector", flags->sector, context.say("Only this sector", "仅该行业"));
    }
    if (list.by_owner) {
        command->add_option("--owner", flags->owner,
                            context.say("Only this owner", "仅该所有权人"));
    }
    command->add_option("--as", flags->as, context.say("Organisation to query as", "查询方机构"));
    add_page_flags(command, context, *flags);
    command->footer(
        example_footer(context, std::string("sanquan ") + list.group + " list " + list.example));
    on_call(command, context, [&context, flags, list]() -> Status {
        SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
        const auto filter = [](const char* name, const std::string& value) {
            return value.empty() ? std::string() : name + client::percent_encode(value) + "&";
        };
        return ask_pages(
            context, *flags,
            list.path + filter("sector=", flags->sector) +
                filter("owner=", flags->owner.empty() ? std::string()
                                                      : profile->organisation_id(flags->owner)),
            list.member);
    });
}

// Groups of which no operation may have made one yet.
void add_groups(CLI::App& app, const Context& context) {
    struct Group {
        const char* name;
        const char* about;
        const char* example;
    };
    const Group groups[] = {
        {"epoch", context.say("Epochs and their validators", "纪元及其验证节点"),
         "sanquan epoch list --limit 1"},
        {"draft", context.say("Drafts that several organisations sign", "多方签署的待签文件"),
         "sanquan draft list --as data-exchange"},
        {"record", context.say("Any record of the ledger's state", "账本状态中的任意记录"),
         "sanquan record show tender/"}};
    for (const Group& group : groups) {
        const auto is_it = [&](const CLI::App* one) { return one->get_name() == group.name; };
        if (app.get_subcommands(is_it).empty()) {
            auto* made = app.add_subcommand(group.name, group.about);
            made->require_subcommand(1);
            made->footer(example_footer(context, group.example));
        }
    }
}

void add_lists(CLI::App& app, Context& context) {
    add_list(app, context,
             {"epoch",
              context.say("List validators by epoch, newest first", "各纪元的验证节点，最新在前"),
              "/v1/epochs?", "epochs", "--limit 1"});
    add_list(
        app, context,
        {"draft", context.say("List open drafts that involve you", "与查询方有关的未完成待签文件"),
         "/v1/drafts?", "drafts", "--as data-exchange"});
    add_list(app, context,
             {"asset", context.say("List the assets in the catalogue", "资产目录"), "/v1/assets?",
              "assets", "--sector S12 --all --json", true, true});
    add_list(app, context,
             {"market", context.say("List what is for sale", "在售挂牌"), "/v1/market/listings?",
              "listings", "--sector S12", true, false});
    add_list(app, context,
             {"org", context.say("List the registered organisations", "机构名册"),
              "/v1/organisations?", "organisations", "--limit 20"});
    add_list(app, context,
             {"trade",
              context.say("List your orders (auditors see all orders)", "本方订单；审计方可见全部"),
              "/v1/market/orders?", "orders", "--as data-exchange"});
}

// What is asked for by an id alone, at the end of `path`.
void add_record_queries(CLI::App& app, Context& context) {
    const auto at = [](const char* path) {
        return [path](const QueryFlags& flags, const client::Profile&) {
            return path + client::percent_encode(flags.first);
        };
    };
    add_query(app, context,
              {"trade", "show", context.say("Show an order", "查看一个订单"), "order",
               "ORDER --as data-exchange", at("/v1/market/orders/")});
    add_query(app, context,
              {"market", "show", context.say("Show a listing", "查看一个挂牌"), "listing",
               "LISTING", at("/v1/market/listings/")});
    add_query(
        app, context,
        {"draft", "show",
         context.say("Show a draft and the content digest to sign", "查看一个待签文件及其内容"),
         "draft", "DRAFT --as data-exchange", at("/v1/drafts/")});
    add_query(app, context,
              {"record", "show",
               context.say("Show a record by its key, or all records under a key that ends with /",
                           "按键查看记录；键以 / 结尾时列出其下全部记录"),
               "key", "proposal/ --as regulator",
               [](const QueryFlags& flags, const client::Profile&) {
                   return "/v1/records?key=" + client::percent_encode(flags.first) + "&";
               },
               "records"});
}

}  // namespace

void add_query_commands(CLI::App& app, Context& context) {
    add_groups(app, context);
    const auto asset_path = [](const char* tail) {
        return [tail](const QueryFlags& flags, const client::Profile&) {
            return "/v1/assets/" + client::percent_encode(flags.first) + tail;
        };
    };
    add_query(app, context,
              {"asset", "show", context.say("Show an asset", "查看一个资产"), "asset",
               "530000S0100000001S", asset_path("")});
    add_query(
        app, context,
        {"asset", "history", context.say("List every operation on an asset", "资产的全部操作记录"),
         "asset", "530000S0100000001S --as regulator", asset_path("/history?"), "entries"});
    add_query(app, context,
              {"asset", "provenance", context.say("Show an asset's provenance", "资产溯源"),
               "asset", "530000S0100000001S --json", asset_path("/provenance")});
    add_query(app, context,
              {"asset", "sale",
               context.say("Show what a buyer of the asset would get",
                           "查看买方将获得的内容及资产上的授权"),
               "asset", "530000S0100000001S --as platform-company", asset_path("/sale")});
    add_query(
        app, context,
        {"org", "show",
         context.say("Show an organisation with its roles and keys", "查看机构及其角色与密钥"),
         "organisation", "data-exchange",
         [](const QueryFlags& flags, const client::Profile& profile) {
             return "/v1/organisations/" +
                    client::percent_encode(profile.organisation_id(flags.first));
         }});
    add_query(
        app, context,
        {"org", "balance", context.say("Show an organisation's available balance", "机构可用余额"),
         "organisation", "data-exchange --as data-exchange",
         [](const QueryFlags& flags, const client::Profile& profile) {
             return "/v1/balances/" + client::percent_encode(profile.organisation_id(flags.first));
         }});
    add_record_queries(app, context);
    const auto rights = std::make_shared<QueryFlags>();
    auto* command = add_query(
        app, context,
        {"right", "list",
         context.say("Show who may use an asset, now or at a past height",
                     "当前或过去某高度可使用资产的各方"),
         "asset", "530000S0100000001S --at 120 --as regulator",
         [](const QueryFlags& flags, const client::Profile& profile) {
             const std::string holder =
                 flags.holder.empty() ? "" : profile.organisation_id(flags.holder);
             return "/v1/rights?asset=" + client::percent_encode(flags.first) +
                    (holder.empty() ? "" : "&holder=" + client::percent_encode(holder)) +
                    (flags.at.empty() ? "" : "&at=" + client::percent_encode(flags.at)) +
                    (flags.cursor.empty() ? "" : "&cursor=" + client::percent_encode(flags.cursor));
         }},
        rights);
    command->add_option("--holder", rights->holder, context.say("Only this holder", "仅该持有方"));
    command->add_option("--at", rights->at,
                        context.say("Height (default: now)", "高度（默认当前）"));
    command->add_option(
        "--cursor", rights->cursor,
        context.say("next_cursor from the previous response", "上次答复中的 next_cursor"));
    add_lists(app, context);
}

}  // namespace sanquan::cli
