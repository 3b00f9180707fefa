// Reading: `sanquan org show | list | balance`, `asset show | list | history | provenance`, `right list`,
// `market show | list`, `trade show | list`, `draft show | list`, `epoch list`, `record show`.
#include <boost/json/array.hpp>
#include <cstdint>
#include <iostream>
#include <set>
#include <utility>
#include <vector>

#include "client/api/answers.h"
#include "client/cli/queries/answer_text.h"
#include "client/cli/queries/commands.h"
#include "client/cli/queries/content_text.h"
#include "client/cli/queries/edition_text.h"
#include "client/cli/queries/order_text.h"
#include "client/cli/queries/provision_text.h"
#include "client/cli/queries/steps_text.h"
#include "client/cli/shell/command.h"
#include "client/lib/ledger_client.h"
#include "client/support/aliases.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/pages.h"
#include "client/support/reader.h"
#include "client/support/shell_word.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

// BOUND: a longer list is printed as several tables.
constexpr std::size_t kListRowsMax = 2'000;

struct QueryFlags {
    std::string first;
    std::string holder;
    std::string sector;
    std::string owner;
    std::string basis_points;
    std::string as;
    std::string at;
    std::string cursor;
    std::string format = "tree";
    unsigned limit = 100;
    bool all = false;
};

Status ask(Context& context, const std::string& as, const std::string& target) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, as));
    SANQUAN_TRY_ASSIGN(const auto answer, ledger.get(target));
    show(context, answer, context.json ? "" : answer_text(context, answer));
    return {};
}

Status ask_asset(Context& context, const QueryFlags& flags) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    const std::string target = "/v1/assets/" + client::percent_encode(flags.first);
    auto asked = ledger.get(target);
    // Of restricted data on application, a visitor may read only the provision.
    if (!asked && asked.error().code == Code::kAuthenticationRequired) {
        if (const auto offered = api::ProvisionAnswer::read(ledger.get(target + "/provision"));
            offered && offered->has_provision()) {
            show(context, offered->json(),
                 context.json ? "" : provision_page(context, offered->provision(), flags.as));
            return {};
        }
    }
    SANQUAN_TRY_ASSIGN(const auto answer, std::move(asked));
    if (context.json) {
        show(context, answer, "");
        return {};
    }
    json::object records = answer;
    records.stable_erase("series");
    records.stable_erase("provision");
    const api::Asset asset(api::Part::unchecked(answer));
    std::string editions = series_outlook(context, asset.series());
    if (!editions.empty()) {
        editions += "    sanquan edition list " + shell_word(flags.first) +
                    flag_with("as", flags.as) + '\n';
    }
    std::cout << answer_text(context, records) << editions
              << load_asset_steps_text(context, ledger, flags.first);
    if (asset.has_provision()) {
        std::cout << '\n' << provision_page(context, asset.provision(), flags.as);
    }
    return {};
}

Status ask_listing(Context& context, const QueryFlags& flags) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    SANQUAN_TRY_ASSIGN(const auto answer,
                       ledger.get("/v1/market/listings/" + client::percent_encode(flags.first)));
    if (context.json) {
        show(context, answer, "");
        return {};
    }
    json::object about = member_object(answer, "about");
    if (!member_object(answer, "listing").contains("calls")) {
        std::cout << product_content_text(context, about);
    }
    about.stable_erase("inspections");
    const std::string product = take_product_lines(context, about);
    json::object records = answer;
    records["about"] = std::move(about);
    std::cout << answer_text(context, records) << product;
    return {};
}

Status ask_order(Context& context, const QueryFlags& flags) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    SANQUAN_TRY_ASSIGN(const auto answer,
                       ledger.get("/v1/market/orders/" + client::percent_encode(flags.first)));
    json::object records = answer;
    for (const char* told : {"account", "remedies", "holding", "refund", "refundable"}) {
        records.stable_erase(told);
    }
    show(context, answer,
         context.json ? ""
                      : answer_text(context, records) +
                            order_outlook(context, api::OrderAnswer(api::Part::unchecked(answer)),
                                          flags.as));
    return {};
}

// Walks the pages of a list. `target` ends with ? or &.
Status ask_pages(Context& context, const QueryFlags& flags, const std::string& target,
                 const std::string& list) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    std::vector<json::object> items;
    const auto print = [&] {
        std::cout << (items.empty() ? "" : list_text(context, list, items));
        items.clear();
    };
    PageWalk walk{target, flags.all ? SIZE_MAX : flags.limit, flags.cursor};
    const Status walked = walk_pages(context, ledger, walk, list, [&](const json::object& item) {
        context.json ? show(context, item, "") : items.push_back(item);
        if (items.size() == kListRowsMax) {
            print();
        }
    });
    print();
    SANQUAN_TRY(walked);
    if (!walk.indexed_from.empty()) {
        std::cerr << context.say(
            "this node has no records from blocks below {0}; `sanquan status` shows whom to ask "
            "with --node, or that they are lost\n",
            "该节点没有高度 {0} 之前的记录；请用 `sanquan status` 查看是否已丢失，或用 --node "
            "询问其他节点\n",
            walk.indexed_from);
    }
    if (!context.json && walk.found == 0) {
        std::cerr << (flags.as.empty() ? context.say("nothing to show without --as ORG\n",
                                                     "没有记录（未指定 --as 机构）\n")
                                       : context.say("nothing to show\n", "没有记录\n"));
    }
    if (!walk.cursor.empty()) {
        std::cerr << more_pages_line(context, walk.cursor);
    }
    return {};
}

// "name=value&", or nothing for an empty value.
std::string query_part(const char* name, const std::string& value) {
    return value.empty() ? std::string() : name + client::percent_encode(value) + "&";
}

// --at as a height, so that all pages come from one state.
Result<std::string> height_asked(Context& context, const QueryFlags& flags) {
    if (flags.at.find_first_not_of("0123456789") == std::string::npos) {
        return flags.at;
    }
    SANQUAN_TRY_ASSIGN(const TimeMs time, parse_time(flags.at, context.zone, DayEdge::kEnd,
                                                     [&] { return context.ledger_time(); }));
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    SANQUAN_TRY_ASSIGN(
        const auto answer,
        ledger.get("/v1/time/" + client::percent_encode(rfc3339_text(time, context.zone))));
    return member_text(answer, "height");
}

// A holder's grants are always complete. Of everybody's, people get the next page that is not empty.
Status ask_rights(Context& context, const QueryFlags& flags) {
    SANQUAN_TRY_ASSIGN(const std::string holder, organisation_named(context, flags.holder));
    SANQUAN_TRY_ASSIGN(const std::string at, height_asked(context, flags));
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    const std::string question = query_part("holder=", holder) + query_part("at=", at) +
                                 "asset=" + client::percent_encode(flags.first);
    json::object whole;
    json::array grants;
    std::set<std::string> seen;
    std::set<std::string> proof_keys;
    std::string cursor = flags.cursor;
    {
        Progress progress(context, context.say("reading grants", "正在读取授权"));
        do {
            SANQUAN_TRY_ASSIGN(
                const auto page,
                get_page(ledger, "/v1/rights?" + query_part("cursor=", cursor) + question));
            for (const json::object& grant : member_objects(page, "grants")) {
                if (seen.insert(member_text(grant, "id")).second) {
                    grants.push_back(grant);
                }
            }
            for (const json::value& key : page.at("proof_keys").as_array()) {
                proof_keys.emplace(key.as_string());
            }
            whole.insert(page.begin(), page.end());
            cursor = member_text(page, "next_cursor");
            progress.update(std::to_string(grants.size()));
        } while (!cursor.empty() &&
                 (flags.all || !flags.holder.empty() || (grants.empty() && !context.json)));
    }
    whole["grants"] = std::move(grants);
    whole["proof_keys"] = json::array(proof_keys.begin(), proof_keys.end());
    whole.stable_erase("next_cursor");
    std::string text = context.json ? "" : rights_text(context, whole);
    if (!cursor.empty()) {
        whole["next_cursor"] = cursor;
        text += more_pages_line(context, cursor);
    }
    show(context, whole, text);
    return {};
}

Status ask_agreement(Context& context, const QueryFlags& flags) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    SANQUAN_TRY_ASSIGN(
        const auto page,
        ledger.get("/v1/records?key=" + client::percent_encode("agreement/" + flags.first)));
    for (const json::object& item : member_objects(page, "records")) {
        json::object agreement = member_object(item, "record");
        agreement["effective_status"] = member_text(item, "effective_status");
        show(context, agreement, context.json ? "" : answer_text(context, agreement));
    }
    return {};
}

OptionRow at_option(QueryFlags& flags) {
    return {"--at", &flags.at, "Height, time, or the end of a date (default: now)",
            "高度、时间或某日日终（默认当前）"};
}

struct Query {
    const char* group;
    const char* name;
    const char* english;
    const char* chinese;
    const char* argument;
    const char* example;
    const char* target;          // {} stands for the argument
    const char* list = nullptr;  // member of an answer that comes in pages
    Status (*run)(Context&, const QueryFlags&) = nullptr;  // instead of showing `target`
};

void add_page_flags(Subcommand* command, QueryFlags& flags) {
    command->add_options({
        {"--limit", &flags.limit, "Records per page", "每页记录数", from_to(1, 500)},
        {"--cursor", &flags.cursor, "Continue from the previous page", "从上一页结束处继续"},
        {"--all", &flags.all, "Fetch all pages", "获取所有页"},
    });
}

const char* argument_text(const Context& context, std::string_view argument) {
    return argument == "organisation" ? context.say("Alias or id", "别名或编号")
           : argument == "asset"      ? context.say("Asset code", "资产编码")
           : argument == "key" ? context.say("Such as network, or proposal/ for all proposals",
                                             "如 network；proposal/ 为全部提案")
                               : context.say("Id", "编号");
}

void add_query(Subcommand& app, Context& context, const Query& query,
               const std::shared_ptr<QueryFlags>& flags) {
    auto* command =
        app.get_subcommand(query.group)->add_command(query.name, query.english, query.chinese);
    command->add_option(query.argument, flags->first, argument_text(context, query.argument))
        ->required();
    command->add_options({{"--as", &flags->as, "Organisation to query as (alias or id)",
                           "查询方机构（别名或编号）"}});
    command->footer(example_footer(
        context, std::string("sanquan ") + query.group + " " + query.name + " " + query.example));
    if (query.list != nullptr) {
        add_page_flags(command, *flags);
    }
    on_call(command, context, [&context, flags, query]() -> Status {
        if (query.run != nullptr) {
            return query.run(context, *flags);
        }
        const bool takes_alias = std::string_view(query.argument) == "organisation";
        std::string id = flags->first;
        if (takes_alias) {
            SANQUAN_TRY_ASSIGN(id, organisation_named(context, flags->first));
        }
        const std::string target =
            fmt::format(fmt::runtime(query.target), client::percent_encode(id));
        return query.list == nullptr ? ask(context, flags->as, target)
                                     : ask_pages(context, *flags, target, query.list);
    });
}

struct List {
    const char* group;
    const char* english;
    const char* chinese;
    const char* path;    // with the question mark
    const char* member;  // of the answer
    const char* example;
    bool has_past = false;
    bool by_sector = false;
    bool by_owner = false;
    const char* name = "list";
};

void add_list(Subcommand& app, Context& context, const List& list) {
    const auto flags = std::make_shared<QueryFlags>();
    auto* command =
        app.get_subcommand(list.group)->add_command(list.name, list.english, list.chinese);
    if (list.has_past) {
        command->add_options({at_option(*flags)});
    }
    if (list.by_sector) {
        command->add_options({{"--sector", &flags->sector, "Only this sector (code or name)",
                               "仅该行业（代码或名称）"}});
    }
    if (list.by_owner) {
        command->add_options({{"--owner", &flags->owner, "Only this owner", "仅该所有权人"}});
    }
    command->add_options({{"--as", &flags->as, "Organisation to query as", "查询方机构"}});
    add_page_flags(command, *flags);
    command->footer(example_footer(
        context, std::string("sanquan ") + list.group + " " + list.name + " " + list.example));
    on_call(command, context, [&context, flags, list]() -> Status {
        SANQUAN_TRY_ASSIGN(const std::string owner, organisation_named(context, flags->owner));
        SANQUAN_TRY_ASSIGN(const std::string sector,
                           context.directory().sector_code(flags->sector));
        SANQUAN_TRY_ASSIGN(const std::string at, height_asked(context, *flags));
        return ask_pages(context, *flags,
                         list.path + query_part("sector=", sector) + query_part("at=", at) +
                             query_part("owner=", owner),
                         list.member);
    });
}

Status ask_sale(Context& context, const QueryFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(const std::string seller, organisation_named(context, flags.owner));
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    std::string target = "/v1/assets/" + client::percent_encode(flags.first) + "/sale";
    if (!flags.owner.empty() || !flags.basis_points.empty()) {
        target += "?" + query_part("seller=", seller) +
                  query_part("buyer=", profile->organisation_id(flags.as)) +
                  "basis_points=" + client::percent_encode(flags.basis_points);
    }
    SANQUAN_TRY_ASSIGN(const auto answer, ledger.get(target));
    show(context, answer,
         context.json ? "" : sale_text(context, api::SaleTerms(api::Part::unchecked(answer))));
    return {};
}

Status ask_provenance(Context& context, const QueryFlags& flags) {
    return show_provenance(context, flags.first, flags.as, flags.format);
}

// In the order of the help pages.
constexpr Query kQueries[] = {
    {"asset", "show", "Show an asset", "查看一个资产", "asset", "530000S0100000001S", "", nullptr,
     &ask_asset},
    {"asset", "history", "List every operation on an asset", "资产的全部操作记录", "asset",
     "530000S0100000001S --as regulator", "/v1/assets/{}/history?", "entries"},
    {"asset", "revisions", "List who changed a catalogue entry, when and why",
     "目录信息的修订记录：修订方、时间和原因", "asset", "530000S0100000001S --as regulator",
     "/v1/assets/{}/revisions?", "revisions"},
    {"asset", "holders", "List who is or was allowed to have a provided file",
     "现在或曾经获准持有所提供文件的各方", "asset", "530000S0100000001S --as regulator",
     "/v1/assets/{}/holders?", "holders"},
    {"asset", "provenance", "Show an asset's sources, products and payments",
     "资产溯源：来源、衍生产品与付款", "asset", "530000S0100000001S --as regulator", "", nullptr,
     &ask_provenance},
    {"asset", "sale", "Show what a buyer of the asset would get",
     "查看买方将获得的内容及资产上的授权", "asset", "530000S0100000001S --as platform-company", "",
     nullptr, &ask_sale},
    {"org", "show", "Show an organisation with its roles and keys", "查看机构及其角色与密钥",
     "organisation", "data-exchange", "/v1/organisations/{}"},
    {"org", "balance", "Show an organisation's available balance", "机构可用余额", "organisation",
     "data-exchange --as data-exchange", "/v1/balances/{}"},
    {"trade", "show", "Show an order", "查看一个订单", "order", "ORDER --as data-exchange", "",
     nullptr, &ask_order},
    {"agreement", "show", "Show an agreement, its legs and its payments",
     "查看协议及其给付和收付款", "agreement", "AGREEMENT-ID --as platform-company", "", nullptr,
     &ask_agreement},
    {"market", "show", "Show a listing", "查看一个挂牌", "listing", "LISTING", "", nullptr,
     &ask_listing},
    {"draft", "show", "Show a draft and the content digest to sign", "查看一个待签文件及其内容",
     "draft", "DRAFT --as data-exchange", "/v1/drafts/{}"},
    {"record", "show", "Show a record by its key, or all records under a key that ends with /",
     "按键查看记录；键以 / 结尾时列出其下全部记录", "key", "proposal/ --as regulator",
     "/v1/records?key={}&", "records"},
    {"right", "list", "Show who may use an asset, now or at a past height",
     "当前或过去某高度可使用资产的各方", "asset", "530000S0100000001S --at 120 --as regulator", "",
     nullptr, &ask_rights},
};

constexpr List kListQueries[] = {
    {"epoch", "List validators by epoch, newest first", "各纪元的验证节点，最新在前", "/v1/epochs?",
     "epochs", "--limit 1"},
    {"draft", "List open drafts that involve you", "与查询方有关的未完成待签文件", "/v1/drafts?",
     "drafts", "--as data-exchange"},
    {"asset", "List the assets in the catalogue", "资产目录", "/v1/assets?", "assets",
     "--sector S12 --all --json", true, true, true},
    {.group = "asset",
     .english = "List the applications for data that you made, received or supervise",
     .chinese = "本方提出、收到或监管的数据申请",
     .path = "/v1/applications?",
     .member = "applications",
     .example = "--as regulator",
     .name = "applications"},
    {"market", "List what is for sale", "在售挂牌", "/v1/market/listings?", "listings",
     "--sector S12", true, true},
    {"org", "List the registered organisations", "机构名册", "/v1/organisations?", "organisations",
     "--limit 20", true},
    {"trade", "List your orders (auditors see all); for sales too, see `sanquan trades`",
     "本方订单（审计方可见全部）；全部交易见 `sanquan trades`", "/v1/market/orders?", "orders",
     "--as data-exchange"},
    {.group = "trade",
     .english = "List the subscriptions, packages and entry fees that are still in escrow",
     .chinese = "仍在托管中的订阅、套餐和开通费预付款",
     .path = "/v1/deposits?",
     .member = "deposits",
     .example = "--as platform-company",
     .name = "deposits"},
    {"agreement", "List the agreements that concern you", "与查询方有关的协议",
     "/v1/records?key=agreement%2F&", "records", "--as platform-company"},
};

}  // namespace

void add_query_commands(Subcommand& app, Context& context) {
    app.add_group("epoch", "Epochs and their validators", "纪元及其验证节点",
                  "sanquan epoch list --limit 1");
    app.add_group("record", "Any record of the ledger's state", "账本状态中的任意记录",
                  "sanquan record show tender/");
    const auto flags = std::make_shared<QueryFlags>();
    for (const Query& query : kQueries) {
        add_query(app, context, query, flags);
    }
    Subcommand* asset = app.get_subcommand("asset");
    Subcommand* provenance = asset->get_subcommand("provenance");
    provenance->get_option("asset")->description(
        context.say("Asset code, order, voucher (number or file), or digest of the data",
                    "资产编码、订单编号、凭证（编号或文件）或数据哈希值"));
    provenance->add_options(
        {{"--format", &flags->format, "tree, dot (Graphviz), svg or prov (W3C PROV-JSON)",
          "tree（树形）、dot（Graphviz）、svg 或 prov（W3C PROV-JSON）",
          one_of_words({"tree", "dot", "svg", "prov"})}});
    asset->get_subcommand("sale")->add_options({
        {"--seller", &flags->owner, "The owner that sells only some shares",
         "仅出售部分份额的所有权人"},
        {"--basis-points", &flags->basis_points, "The shares that it sells, out of 10000",
         "出售的份额（万分比）"},
    });
    app.get_subcommand("right")->get_subcommand("list")->add_options({
        {"--holder", &flags->holder, "Only this holder", "仅该持有方"},
        at_option(*flags),
        {"--all", &flags->all, "Fetch all pages", "获取所有页"},
        {"--cursor", &flags->cursor, "next_cursor from the previous response",
         "上次答复中的 next_cursor"},
    });
    for (const List& list : kListQueries) {
        add_list(app, context, list);
    }
    add_search_command(*asset, context);
    add_export_command(app, context);
}

}  // namespace sanquan::cli
