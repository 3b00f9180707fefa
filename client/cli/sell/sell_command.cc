#include "client/cli/sell/sell_command.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <iostream>
#include <iterator>
#include <memory>
#include <utility>

#include "client/cli/sell/hosted_sales.h"
#include "client/cli/sell/office_wait.h"
#include "client/cli/sell/route_dialogue.h"
#include "client/cli/sell/sale_files.h"
#include "client/cli/sell/sale_flags.h"
#include "client/cli/sell/sale_questions.h"
#include "client/cli/sell/sale_text.h"
#include "client/cli/shell/confirm.h"
#include "client/support/aliases.h"
#include "client/support/directory.h"
#include "client/support/error_text.h"
#include "client/support/signing_keys.h"
#include "client/support/visible.h"
#include "client/trade/sell/api/api_sale.h"
#include "client/trade/sell/files/sale_inspection.h"
#include "client/trade/sell/sale_run.h"

namespace sanquan::cli {
namespace {

constexpr std::chrono::seconds kSellPatience{30};

using trade::SaleOptions;

struct SellFlags {
    std::vector<std::string> files;
    std::string table;
    std::string encoding;
    std::string sheet;
    std::string as;
    std::string host;
    std::vector<std::string> also;
    TypedOptions values;
    bool packs = false;
    bool wait = false;
    bool yes = false;
    bool dry_run = false;
    bool again = false;
    bool asks_owners = false;
    bool is_public = false;
    bool is_trial = false;
    bool extends = false;
    bool is_sealed = false;
    bool is_sealed_only = false;
    bool allows_unsealed = false;
    bool allows_cut_answers = false;
    bool withholds_cut_answers = false;
    bool skips_probes = false;
    bool promises_columns = false;
    bool ends_promise = false;
};

constexpr auto kSellOptions = std::to_array<SellOption>({
    {&SaleOptions::description, "What buyers read about the data", "供买方阅读的数据描述"},
    {&SaleOptions::from, "Title or code of a source of this product; may be repeated",
     "该产品的来源（名称或资产编码），可多次指定", true},
    {&SaleOptions::provider,
     "The accredited provider that desensitised the product; it must confirm that",
     "对该产品脱敏的第三方机构，须经其确认"},
    {&SaleOptions::tool, "The provider's tool", "该机构所用的脱敏工具"},
    {&SaleOptions::tool_version, "The version of that tool", "脱敏工具的版本"},
    {&SaleOptions::standard, "The standard that the provider followed (default: GBT-37964-2019)",
     "脱敏所依据的标准（默认 GBT-37964-2019）"},
    {&SaleOptions::contract, "Your contract with the provider; only the file's digest is sent",
     "与该机构签订的外包服务合同；只发送文件摘要"},
    {&SaleOptions::price, "Price of one licence, such as 500.00:CNY",
     "每份许可的价格，如 500.00:CNY"},
    {&SaleOptions::vat,
     "VAT in the price, such as 6% or exempt; '6% extra' if the buyer owes it on top",
     "价格所含增值税的税率，如 6% 或 免税；由买方另付则写 6%不含税"},
    {&SaleOptions::term, "How long a licence runs, such as 90d", "许可期限，如 90d"},
    {&SaleOptions::updates,
     "Sell a series as a subscription: daily, working-days, weekly, monthly, irregular, R/P3D …",
     "以订阅方式出售连续更新的系列：每日、工作日、每周、每月、不定期、R/P3D 等"},
    {&SaleOptions::history,
     "Earlier editions that a subscription includes: 90d, all or none (default)",
     "订阅包含的历史版次：90d、all 全部、none 不含（默认）"},
    {&SaleOptions::plan,
     "Name of the plan, such as month; a new name adds a plan, and a known one changes it",
     "套餐名称，如 包月；新名称即新增套餐，已有名称即变更该套餐"},
    {&SaleOptions::purpose, "Sell only for this purpose; may be repeated", "仅限该用途，可多次指定",
     true},
    {&SaleOptions::uses, "Uses that a licence allows (default: any number)",
     "许可的使用次数（默认不限）"},
    {&SaleOptions::until, "End of the offer (default: in a year)", "挂牌截止时间（默认一年后）"},
    {&SaleOptions::source, "enterprise (default), personal or public data",
     "数据类别：enterprise 企业（默认）、personal 个人、public 公共"},
    {&SaleOptions::access, "Who sees the description: public (default) or members",
     "描述的公开范围：public 任何人（默认）、members 成员机构"},
    {&SaleOptions::operated_by, "The platform company that sells it for you", "代为经营的平台公司"},
    {&SaleOptions::owners_share,
     "Basis points that the operator leaves to the owners (default: 6000)",
     "经营方须分给所有权人的万分比（默认 6000）"},
    {&SaleOptions::exchange, "Where to list, if there are several", "挂牌的交易中心（有多家时）"},
    {&SaleOptions::fee, "The exchange's fee, as 3% or 300 (default: its tariff)",
     "交易中心服务费，写作 3% 或 300（默认按其收费标准）"},
    {&SaleOptions::tax, "ORG:BASIS_POINTS to withhold as tax", "代扣税款，写作 机构:万分比"},
    {&SaleOptions::asset,
     "Continue with this registered asset; a change of terms then needs no file",
     "继续办理该已登记的资产；仅变更条件时无须指定文件"},
    {&SaleOptions::listing,
     "The listing to change, if you have several (default: the one that `sell` made)",
     "有多个挂牌时，指定要变更的挂牌（默认为 `sell` 创建的挂牌）"},
    {&SaleOptions::sample,
     "A table of at most 64 KiB that anybody may see, once all owners consent",
     "样例表格（至多 64 KiB），全体所有权人同意后向任何人展示"},
});

constexpr auto kSellApiOptions = std::to_array<SellOption>({
    {&SaleOptions::api, "Sell calls to your HTTP service under this name, instead of a file",
     "以此名称出售本方 HTTP 服务的调用，而非文件"},
    {&SaleOptions::url, "Where `sanquan serve` reaches that service; buyers never see it",
     "`sanquan serve` 访问该服务的地址，买方不可见"},
    {&SaleOptions::openapi, "The service's OpenAPI or Swagger file, for its routes and parameters",
     "该服务的 OpenAPI 或 Swagger 文件，从中读取路由和参数"},
    {&SaleOptions::pick, "Which of its routes to sell: names with commas, or all; '?' lists them",
     "出售其中哪些路由：以逗号分隔的名称，或 all；'?' 列出全部路由", true},
    {&SaleOptions::route, "'[NAME=]GET /PATH/{PARAMETER} [ABOUT]', or with POST; may be repeated",
     "'[名称=]GET /路径/{参数} [说明]'，也可用 POST；可多次指定", true},
    {&SaleOptions::example,
     "A call to try and to show to buyers, such as 'station/17?day=1'; one for each route",
     "用于检查并向买方展示的调用示例，如 'station/17?day=1'；每条路由一个", true},
    {&SaleOptions::success,
     "'[ROUTE:]MEMBER=VALUE' of a successful JSON answer; other answers are free",
     "JSON 应答的成功标志：'[路由:]字段=值'；其他应答不计费", true},
    {&SaleOptions::example_answer,
     "ROUTE=FILE: an invented answer for the offices that review public data",
     "路由=文件：虚构的应答示例，供主管部门审查公共数据接口", true},
    {&SaleOptions::call_price, "Price of one call, such as 0.002:CNY",
     "每次调用的价格，如 0.002:CNY"},
    {&SaleOptions::window, "Calls that a buyer signs for ahead, and may run at once (default: 100)",
     "买方可预签并同时发起的调用次数（默认 100）"},
    {&SaleOptions::header_file, "Secret headers for the service, a NAME: VALUE on each line",
     "发给该服务的保密请求头，每行一条 名称: 值"},
    {&SaleOptions::ca_file, "Authority of the service's certificate (default: the system's)",
     "该服务证书的签发机构（默认用系统信任的机构）"},
});

// A mistyped name would otherwise show only after the registration.
Status check_named_parties(Context& context, const SaleOptions& options) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    for (const auto* option : {&options.operated_by, &options.exchange, &options.tax}) {
        if (option->is_set) {
            const std::string name = option->text.substr(0, option->text.find(':'));
            SANQUAN_TRY(register_entry_of(context, profile->organisation_id(name)));
        }
    }
    return {};
}

Result<std::vector<trade::Sale>> named_sales(Context& context, const trade::SellingParty& party,
                                             const SellFlags& flags, const SaleOptions& options) {
    const bool may_ask = !flags.yes && !flags.dry_run;
    SANQUAN_TRY(question_short_term(context, options, may_ask));
    if (options.from.is_set && (flags.files.size() > 1 || !flags.table.empty())) {
        return fail(Code::kBadRequest, context.say("--from describes one product; give one file",
                                                   "--from 只用于一个产品；请只指定一个文件"));
    }
    const std::array given{!flags.files.empty(), !flags.table.empty(), options.api.is_set};
    if (std::ranges::count(given, true) == 0 && !options.asset.text.empty() &&
        !options.identifier.is_set && !flags.packs) {
        return std::vector{trade::Sale{options.asset.text, {}, options}};
    }
    if (std::ranges::count(given, true) != 1) {
        return fail(Code::kBadRequest,
                    context.say("give files, a folder, --table or --api; see `sanquan sell --help`",
                                "请指定文件、目录、--table 或 --api；见 `sanquan sell --help`"));
    }
    if (options.api.is_set) {
        SANQUAN_TRY_ASSIGN(auto sale, trade::sale_of_api(context, options));
        const auto picker = [&](const std::vector<trade::ApiOperation>& operations) {
            return ask_for_picks(context, !flags.yes && can_ask(context), operations);
        };
        SANQUAN_TRY(trade::take_openapi(context, party, picker, sale));
        return std::vector{std::move(sale)};
    }
    return flags.table.empty() ? sales_of_files(context, party, flags.files, options, flags.packs)
                               : sales_of_table(context, flags.table, flags.encoding, flags.sheet,
                                                options, may_ask);
}

Result<std::vector<trade::Sale>> load_sales(Context& context, const trade::SellingParty& party,
                                            const SellFlags& flags) {
    SaleOptions options = typed_options(flags.values);
    const bool is_sealed = flags.is_sealed || flags.is_sealed_only;
    if (is_sealed && party.chain.suite == Suite::kSm) {
        return fail(Code::kNotInSuite,
                    context.say("sealed delivery uses SHA-256 and AES; leave out --sealed",
                                "密封交付使用 SHA-256 和 AES；请去掉 --sealed"));
    }
    if (flags.is_sealed_only || flags.allows_unsealed) {
        options.sealed_only.set(flags.is_sealed_only ? "yes" : "no");
    }
    if (flags.promises_columns || flags.ends_promise) {
        options.promise_columns.set(flags.promises_columns ? "yes" : "no");
    }
    if (flags.allows_cut_answers || flags.withholds_cut_answers) {
        options.allow_cut_answers.set(flags.allows_cut_answers ? "yes" : "no");
    }
    for (const auto& [option, is_given] : {std::pair{&options.in_shop, flags.is_public},
                                           {&options.sealed, is_sealed},
                                           {&options.trial, flags.is_trial},
                                           {&options.extend, flags.extends}}) {
        if (is_given) {
            option->set("yes");
        }
    }
    SANQUAN_TRY(read_chinese_term(context, options));
    SANQUAN_TRY(look_up_parties(context, options));
    SANQUAN_TRY(check_named_parties(context, options));
    return named_sales(context, party, flags, options);
}

class SaleScreen final : public trade::SaleListener {
  public:
    SaleScreen(Context& context, const SellFlags& flags, const trade::SellingParty& party,
               trade::Ledger& ledger)
        : context_(context), flags_(flags), party_(party), ledger_(ledger) {}

    Status find_host() {
        SANQUAN_TRY_ASSIGN(hosted_, choose_host(context_, flags_.host));
        return {};
    }

    void on_file_moved(const trade::Sale& sale) override { warn_of_moved_file(context_, sale); }
    void on_level_kept(const trade::Sale& sale) override { warn_of_kept_level(context_, sale); }

    void on_planned(const std::vector<trade::Sale>& sales) override {
        if (!context_.json) {
            std::cerr << sales_preview(context_, party_, sales) << '\n';
        }
        if (!context_.json && !hosted_.host.empty()) {
            std::cerr << context_.say("{0} will deliver the files for you, and can read them.\n",
                                      "{0} 将代为交付文件，并可读取其内容。\n",
                                      context_.directory().organisation(hosted_.host));
        }
        suggests_promise_ = std::ranges::any_of(sales, [&](const trade::Sale& sale) {
            return trade::could_promise_columns(party_, sale);
        });
        tell_findings(sales.front());
    }

    bool agrees() override {
        if (flags_.yes || !can_ask(context_)) {
            return true;
        }
        // One question serves both, so an answer that was typed ahead keeps its meaning.
        if (suggests_promise_) {
            std::cerr << context_.say(
                "Answer p to sign and also promise the columns, which subscribers can then rely "
                "on.\n",
                "输入 p 即签署并同时承诺表结构，便于订阅方稳定使用。\n");
        }
        const std::string answer =
            ask_word(context_.say("Is this true, and do you sign it?", "以上内容是否属实并签署？"),
                     suggests_promise_ ? "y/p/N" : "y/N");
        promises_ = suggests_promise_ && answer == "p";
        return promises_ || is_yes_word(answer);
    }

    [[nodiscard]] bool promises_columns() const override { return promises_; }

    void on_waiting(const std::vector<trade::Sale>& sales, const Status& contact) override {
        // A refusal is not sent again while the run waits, because the ledger records each.
        if (contact && (hosting_ || info(hosting_.error().code).group == CodeGroup::kOperating)) {
            const Status before =
                std::exchange(hosting_, hand_to_host(context_, ledger_, sales, hosted_));
            if (before && !hosting_) {
                context_.warn(context_.say("The host does not have the files yet: {0}: {1}",
                                           "代存方尚未收到文件：{0}：{1}",
                                           text(hosting_.error().code),
                                           visible(hosting_.error().context)));
            }
        }
        if (context_.json) {
            return;
        }
        tell_findings(sales.front());
        tell_progress(sales);
        if (contact && rests_with_practice_offices(context_, sales)) {
            const char* line =
                context_.say("Waiting for the practice offices, which approve by themselves.\n",
                             "正在等候练习网络的各部门自动批准。\n");
            std::cerr << (std::exchange(told_, line) == line ? "" : line);
            return;
        }
        const std::string news = contact ? sales_report(context_, party_, as_told(sales))
                                         : message_text(context_, contact.error().context);
        if (std::exchange(told_, news) != news) {
            std::cerr << news
                      << context_.say(
                             "\nWaiting. Ctrl-C stops, and the same command continues.\n\n",
                             "\n等待中。按 Ctrl-C 可中止，再次执行同一命令即可继续。\n\n");
        }
    }

    Status conclude(trade::SaleOutcome outcome) {
        const auto sales = as_told(std::move(outcome.sales));
        const trade::Sale& first = sales.front();
        tell_findings(first);
        tell_progress(sales);
        if (outcome.is_agreed && sales.size() == 1 && first.failure && first.refusal.empty()) {
            return fail(first.failure->code, first.name + ": " + first.failure->context);
        }
        auto facts = sales_json(sales);
        if (outcome.is_agreed && !flags_.dry_run && !hosted_.host.empty()) {
            SANQUAN_TRY(hand_to_host(context_, ledger_, sales, hosted_));
            facts["hosted"] = boost::json::array(hosted_.assets.begin(), hosted_.assets.end());
            if (std::ranges::any_of(sales, [](const trade::Sale& sale) { return !sale.listed; })) {
                context_.warn(context_.say(
                    "Give --host again when you continue, because only a listed file is uploaded.",
                    "文件挂牌后才会上传，继续办理时请再次指定 --host。"));
            }
        }
        std::vector<trade::Sale> stuck;
        std::ranges::copy_if(sales, std::back_inserter(stuck), &trade::Sale::is_stuck);
        show(context_, facts,
             outcome.is_agreed
                 ? sales_report(context_, party_, sales) +
                       (flags_.wait || flags_.dry_run ? "" : wait_advice(context_, sales))
                 : sales_report(context_, party_, stuck) +
                       context_.say("Nothing was signed.", "未签署任何内容。"));
        if (!stuck.empty()) {
            context_.exit = ExitCode::kRefused;
        }
        return {};
    }

  private:
    // With --host, the node's advice to start a service of one's own would mislead.
    [[nodiscard]] std::vector<trade::Sale> as_told(std::vector<trade::Sale> sales) const {
        for (trade::Sale& sale : sales) {
            if (hosted_.host.empty() || sale.way.answer.empty() || sale.is_stuck()) {
                continue;
            }
            boost::json::array steps;
            for (const auto& step : sale.way.answer.steps()) {
                if (!step.command().starts_with("sanquan serve")) {
                    steps.push_back(step.json());
                }
            }
            sale.way.answer = trade::with_steps(sale.way.answer, std::move(steps));
        }
        return with_remedies(context_, party_, flags_.as, std::move(sales));
    }

    void tell_progress(const std::vector<trade::Sale>& sales) {
        if (!context_.json && sales.size() == 1) {
            std::cerr << progress_.news(context_, sales.front());
        }
    }

    // They stand directly above the question, where the seller can still say no.
    void tell_findings(const trade::Sale& sale) {
        if (!context_.json && !sale.findings.empty() && !std::exchange(has_told_findings_, true)) {
            context_.warn(findings_text(context_, sale));
        }
    }

    Context& context_;
    const SellFlags& flags_;
    const trade::SellingParty& party_;
    trade::Ledger& ledger_;
    HostedSales hosted_;
    Status hosting_;
    OfficeProgress progress_;
    std::string told_;
    bool has_told_findings_ = false;
    bool suggests_promise_ = false;
    bool promises_ = false;
};

Status sell_files(Context& context, const SellFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto party, trade::load_selling_party(context, flags.as));
    party.again = flags.again;
    party.asks_owners = flags.asks_owners;
    for (const std::string& owner : flags.also) {
        party.also.insert(profile->organisation_id(owner));
    }
    SANQUAN_TRY_ASSIGN(const auto ledger, trade::connect_ledger(context, flags.as, kSellPatience));
    SANQUAN_TRY_ASSIGN(auto sales, load_sales(context, party, flags));
    trade::SellingParty shown = party;
    if (!flags.host.empty()) {
        shown.server.clear();  // this run uploads, so nobody needs advice on that
    }
    SaleScreen screen(context, flags, shown, *ledger);
    SANQUAN_TRY(screen.find_host());
    trade::SaleRequest request{.party = party,
                               .sales = std::move(sales),
                               .is_dry_run = flags.dry_run,
                               .waits = flags.wait,
                               .probes = !flags.skips_probes};
    SANQUAN_TRY_ASSIGN(auto outcome,
                       trade::run_sales(context, *ledger, screen, std::move(request)));
    return screen.conclude(std::move(outcome));
}

void add_sell_switches(Subcommand& command, SellFlags& flags) {
    command.add_options({
        {"--zip", &flags.packs, "Sell a folder and its subfolders as one dataset, in a ZIP file",
         "将目录及其子目录打包为 ZIP 文件，作为一个数据集出售"},
        {"--table", &flags.table, "CSV or Excel file with a row for each file",
         "CSV 或 Excel 表格，每行一个文件"},
        {"--sheet", &flags.sheet, "Its worksheet", "表格的工作表名称", only_with("--table")},
        {"--encoding", &flags.encoding, "Its encoding, if not UTF-8, UTF-16 or GB18030",
         "表格的编码（UTF-8、UTF-16、GB18030 可自动识别）", only_with("--table")},
        {"--also", &flags.also, "A co-owner whose key is here; the others get a draft to sign",
         "密钥在本机的共有人；其他共有人将收到待签文件", one_value_each()},
        {"--ask-owners", &flags.asks_owners, "Ask the owners of a minimum price to sign this plan",
         "请设定最低价的所有权人签署此套餐"},
        {"--trial", &flags.is_trial, "A plan that each buyer gets once; free without --price",
         "试用套餐，每个买方限一次；不加 --price 即免费"},
        {"--extend", &flags.extends, "Offer it for another year, and extend your right to match",
         "将挂牌延长至一年后，并相应延长本方的经营权"},
        {"--promise-columns", &flags.promises_columns,
         "Promise that every edition has this file's columns", "承诺每个版次的列均与本文件相同"},
        {"--no-promise", &flags.ends_promise, "Undo an earlier --promise-columns",
         "取消此前的 --promise-columns"},
        {"--public", &flags.is_public, "Show the offer to visitors of the shop",
         "向商城的访客展示此挂牌"},
        {"--sealed", &flags.is_sealed,
         "Offer sealed delivery; a proof discloses 16 KiB of the file",
         "提供密封交付；举证会披露文件中的 16 KiB 内容"},
        {"--sealed-only", &flags.is_sealed_only,
         "As --sealed, and take no order that is not sealed",
         "同 --sealed，且不接受非密封交付的订单"},
        {"--allow-unsealed", &flags.allows_unsealed, "Undo an earlier --sealed-only",
         "取消此前的 --sealed-only"},
        {"--allow-cut-answers", &flags.allows_cut_answers,
         "Sell answers without a length, although they may have been cut",
         "出售未标明长度的应答，即使其可能不完整", only_with("--api")},
        {"--withhold-cut-answers", &flags.withholds_cut_answers,
         "Undo an earlier --allow-cut-answers", "取消此前的 --allow-cut-answers",
         only_with("--api")},
        {"--no-probe", &flags.skips_probes, "Do not try the API's GET routes",
         "不试调接口的 GET 路由", only_with("--api")},
        {"--host", &flags.host,
         "Upload the files to this host, which delivers them and can read them",
         "将文件上传至该代存方，由其代为交付（代存方可以读取文件）"},
        {"--wait", &flags.wait, "Wait for the offices, and go on until it is on sale",
         "等候各部门审批并持续办理，直至挂牌生效"},
        {"--again", &flags.again, "Start anew after a refusal or a withdrawal",
         "被拒绝或撤回后重新申请"},
        {"--dry-run", &flags.dry_run, "Show the terms and sign nothing", "只显示条件，不签署"},
        {"--yes", &flags.yes, "Do not ask before signing", "签署前不再确认"},
    });
    command.get_option("--allow-unsealed")->excludes("--sealed-only");
    command.get_option("--withhold-cut-answers")->excludes("--allow-cut-answers");
    command.get_option("--no-promise")->excludes("--promise-columns");
    command.get_option("--host")
        ->excludes("--api")
        ->excludes("--sealed")
        ->excludes("--sealed-only")
        ->excludes("--operator");
    command.get_option("--extend")->excludes("--until");
    command.get_option("--zip")->excludes("--table")->excludes("--api");
}

}  // namespace

void add_sell_command(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<SellFlags>();
    auto* command = app.add_command(
        "sell", "Offer licences for a file or an API; run it again to continue",
        "出售文件或接口的使用许可；再次执行即可继续办理",
        "sanquan sell rain.csv --title 'Daily rainfall' --sector Tourism --price 500.00:CNY --term "
        "90d --as platform-company\n"
        "  sanquan sell rain.csv --as platform-company\n"
        "  sanquan sell rain/2026-12-27.csv --updates daily --plan month --sector Tourism --price "
        "300.00:CNY --term 30d --as platform-company\n"
        "  sanquan sell rain/2026-12-27.csv --plan year --price 3,000.00:CNY --term 365d --as "
        "platform-company\n"
        "  sanquan sell --api weather --url http://127.0.0.1:8080 --route 'GET /v1/rain' "
        "--call-price 0.002:CNY --sector Tourism --term 30d --as platform-company");
    command->add_note(
        "A new file needs --sector, --price and --term. Later runs remember them. New terms "
        "replace your listing;\nwhat cannot change is refused.\nA table has the column file, and "
        "may have title, title_zh, description, description_zh, sector, price,\ncurrency, vat, "
        "term, "
        "purpose, uses, source, level, access, identifier, asset, updates, history, plan and "
        "not_personal.\nIts "
        "prices are in whole units, and its terms may read 90d, 6 months or 1 year.\n"
        "An API costs --call-price for each call, or --price for a package of --uses calls.\n",
        "首次出售须指定 --sector、--price 与 "
        "--term，此后无须重复；给出新条件即重新挂牌，无法变更的将予拒绝。\n"
        "表格须有“文件”列，可有名称、描述、行业、价格、币种、增值税率、期限、用途、次数、数据类别、"
        "级别、标识"
        "、资产编码、更新频率、历史版次、套餐、非个人信息说明等列；价格以元为单位，期限可写 "
        "90天、半年、1年。\n"
        "接口可按 --call-price 逐次计费，或以 --price 出售含 --uses 次调用的套餐。\n");
    command->add_options({
        {"files", &flags->files, "Files, a folder, or s3://STORE/OBJECT",
         "文件、目录或 s3://存储名/对象名"},
        {"--as", &flags->as, "Seller (alias or id)", "卖方（别名或编号）", mandatory()},
    });
    add_sell_options(context, dataset_options(), *command, flags->values);
    add_sell_options(context, kSellOptions, *command, flags->values);
    add_sell_options(context, kSellApiOptions, *command, flags->values);
    add_sell_switches(*command, *flags);
    on_call(command, context, [&context, flags] { return sell_files(context, *flags); });
}

}  // namespace sanquan::cli
