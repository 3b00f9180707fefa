// The flags and help of `journal`, `trades`, `deals`, `refusals`, `statement`, `report` and `waiting`.
#include <algorithm>
#include <cstdint>
#include <memory>
#include <sstream>

#include "client/api/requests.h"
#include "client/cli/reports/commands.h"
#include "client/cli/reports/table_query.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kTerminalRows = 50;
constexpr const char* kScreenItemsPerKind = "20";

struct ReportFlag {
    std::string_view name;  // also the route's parameter
    const char* english;
    const char* chinese;
};

constexpr ReportFlag kReportFlags[] = {
    {"day", "One day: 2026-12-01, today or yesterday", "某一天：2026-12-01、今天或昨天"},
    {"from", "Start: a date, a time, yesterday, -7d or a height",
     "起点：日期、时间、昨天、-7d 或高度"},
    {"to", "End, inclusive (default: now)", "终点（含；默认为当前）"},
    {"at", "Answer as of this height, date or time", "按该高度、日期或时间的账本作答"},
    {"party", "Only this organisation", "仅限该机构"},
    {"asset", "The code of an asset", "资产编码"},
    {"sector", "Only this sector, by code or name", "仅限该行业（代码或名称）"},
    {"kind", "Only these kinds, such as trade,grant,freeze", "仅限这些类型，如 trade,grant,freeze"},
    {"code", "Only this result, such as INSUFFICIENT_FUNDS", "仅限该结果，如 INSUFFICIENT_FUNDS"},
    {"reference", "Only this reference", "仅限该业务编号"},
    {"order", "asc for oldest first (default), desc for newest first",
     "asc 从早到晚（默认），desc 从晚到早"},
    {"currency", "Only this currency, such as CNY", "仅限该币种，如 CNY"},
    {"rule", "Only this rule, such as return or price-jump; combination is shown only when named",
     "仅限该规则，如 return、price-jump；combination 仅在指定时显示"},
    {"table", "deals (default), parts for each payee's share, or steps for each payment",
     "deals 交易（默认）、parts 各方分成或 steps 逐笔款项"},
    {"within", "Days to look ahead (default: 30)", "提前提示的天数（默认 30）"},
    {"top", "Rows to list of each kind", "每类列出的条数"},
};

enum class Paging : std::uint8_t {
    kNone,
    kTop,      // one page with the first items of each kind
    kWhole,    // all pages, because a part would not add up
    kLimited,  // as many rows as the user wants
};

struct ReportCommand {
    const char* name;
    const char* path;
    const char* english;
    const char* chinese;
    const char* example;
    const char* flags = "";  // besides those of the period
    Paging paging = Paging::kNone;
    const char* nothing = "";
    const char* nothing_zh = "";
    const char* columns = "";  // on the screen
    const char* spare = "";    // see ScreenLayout
    const char* kind = "";     // makes the command a shortcut for these rows of the journal
};

constexpr ReportCommand kReportCommands[] = {
    {"journal", api::GetJournal::kPath, "List everything that happened, in order",
     "按顺序列出全部业务流水", "--as regulator --day today --order desc --limit 20",
     "party asset sector kind code reference order", Paging::kLimited,
     "No matching events are visible to you.\n", "没有本方可见的相关流水。\n",
     "time operation code asset subject sender amount reference", "reference subject asset"},
    {"trades", api::GetJournal::kPath, "List sales, settled orders and paid uses",
     "列出所有权转让、已结算订单和付费使用",
     "--as data-exchange --from yesterday --csv > trades.csv", "party asset sector reference order",
     Paging::kLimited, "No matching trades are visible to you.\n", "没有本方可见的相关交易。\n",
     "time kind asset seller buyer amount reference", "reference kind", "trade"},
    {"deals", api::GetDeals::kPath, "List deals with what was agreed, held, earned and returned",
     "交易台账：成交价、托管、结算和退款", "--as regulator --from -30d --csv > deals.csv",
     "party asset sector table", Paging::kLimited, "No matching deals are visible to you.\n",
     "没有本方可见的相关交易。\n",
     "time deal kind way asset seller buyer payee role source listed agreed promised received held "
     "gross refunded net standing",
     "deal listed way kind standing time gross agreed"},
    {"refusals", api::GetJournal::kPath, "List refused operations and their reasons",
     "列出被拒绝的操作及原因", "--as data-exchange --day today",
     "party asset sector code reference order", Paging::kLimited,
     "No matching refusals are visible to you.\n", "没有本方可见的被拒绝操作。\n",
     "time operation code sender asset amount reference transaction",
     "transaction reference amount asset", "refusal"},
    {"statement", api::GetStatement::kPath, "Show opening balance, movements and closing balance",
     "对账单：期初余额、收支明细和期末余额",
     "--as data-exchange --from 2026-12-01 --csv > statement.csv", "party currency", Paging::kWhole,
     "The account held no money in this period.\n", "该账户在此期间没有资金。\n",
     "time kind counterparty asset reference debit credit balance", "reference asset counterparty"},
    {"waiting", api::GetWaiting::kPath, "List what waits for you, with deadlines and commands",
     "列出本方待办事项、期限和办理命令", "--as data-exchange", "within top", Paging::kTop,
     "Nothing is waiting for you.\n", "暂无待办事项。\n"},
};

constexpr ReportCommand kReportSubcommands[] = {
    {"market-day", api::GetMarketDay::kPath,
     "Volume, gross and net value, prices, top traders and refusals",
     "市场日报：成交量、总额与净额、价格、排名和拒绝原因", "--as regulator --day yesterday",
     "sector top", Paging::kNone, "No trades in this period.\n", "该时段内没有成交。\n"},
    {"market-trend", api::GetMarketTrend::kPath, "Volume, gross and net value and prices over time",
     "成交量、总额、净额和价格的走势", "--as regulator --from -30d", "sector currency",
     Paging::kNone, "No trades in this period.\n", "该时段内没有成交。\n"},
    {"alerts", api::GetAlertsReport::kPath,
     "Suspicious trades and banks' shortfalls (for supervisors)", "交易和存管资金预警（限监管方）",
     "--as regulator --from yesterday", "rule sector party asset", Paging::kLimited,
     "No matching alerts.\n", "没有相关预警。\n"},
    {"pairs", api::GetUnusualPairs::kPath,
     "Rank sellers and buyers by refunds, repeats and prices (for supervisors)",
     "按退款、重复购买和价格偏离对买卖双方排名（限监管方）", "--as regulator --from -30d",
     "sector party asset currency top", Paging::kTop, "No pair of parties stands out.\n",
     "没有异常的交易关系。\n"},
    {"catalogue", api::GetCatalogueReport::kPath,
     "Active and real-time datasets against the targets", "有效数据集、实时占比与目标的对比",
     "--as regulator"},
    {"platforms", api::GetPlatformsReport::kPath, "Live franchised platforms against the target",
     "在营平台与目标的对比", "--as regulator"},
    {"targets", api::GetTargetsReport::kPath, "The policy's targets against the ledger",
     "政策目标的完成情况", "--as regulator"},
    {"plan", api::GetPlanReport::kPath, "Yearly plans and the progress of their tasks",
     "年度计划及任务进度", "--as regulator", "sector top", Paging::kTop,
     "There is no plan yet; see `sanquan forms show yearly-plan`.\n",
     "尚无年度计划；见 `sanquan forms show yearly-plan`。\n"},
    {"requests", api::GetRequestsReport::kPath, "Requests for data and their matching listings",
     "数据需求及匹配的挂牌", "--as data-exchange", "sector top", Paging::kTop,
     "There are no requests; see `sanquan forms show data-request`.\n",
     "尚无数据需求；见 `sanquan forms show data-request`。\n"},
    {"disclosure", api::GetDisclosureReport::kPath,
     "Yearly disclosures and fee ceilings of public data", "公共数据的年度披露和收费上限",
     "--as regulator", "top", Paging::kTop, "Nobody has made a disclosure.\n", "尚无年度披露。\n"},
    {"complaints", api::GetComplaintsReport::kPath, "Orders with a complaint, by seller",
     "各卖方被投诉的订单", "--as regulator", "sector", Paging::kNone,
     "You can see no complaints.\n", "没有贵方可查看的投诉。\n"},
    {"scorecard", api::GetScorecard::kPath, "Scores of platforms and sector authorities",
     "平台公司和行业主管部门考核", "--as regulator --csv > scorecard.csv"},
    {"due", api::GetDueReport::kPath, "What ends soon or is late, and for whom",
     "各方即将到期或已逾期的事项", "--as regulator --within 7", "party within top", Paging::kTop,
     "Nothing is due.\n", "没有到期事项。\n"},
    {"descendants", api::GetDescendantsReport::kPath,
     "An asset's products, their buyers and the owner's income",
     "资产的衍生产品、买方和所有权人收益", "--as regulator --asset 530000S0100000001S", "asset top",
     Paging::kTop},
    {"money", api::GetMoneyReport::kPath, "Money issued, held and in escrow",
     "资金的发行、持有和托管情况", "--as regulator", "", Paging::kNone,
     "No money has been issued.\n", "尚未发行资金。\n"},
    {"custody", api::GetCustodyReport::kPath,
     "Where to pay in, registered accounts, payouts and corrections",
     "存管账户、收款账户、提现和入账更正", "--as data-exchange", "party currency top", Paging::kTop,
     "No bank has opened a custody account.\n", "尚无银行开立存管账户。\n"},
    {"reconciliation", api::GetReconciliationReport::kPath,
     "The custody account against the ledger's money, and the signed days",
     "存管账户与账本资金的核对及每日对账结果", "--as regulator", "currency top", Paging::kTop,
     "No bank has opened a custody account.\n", "尚无银行开立存管账户。\n"},
};

std::vector<std::string> words_in(const std::string& text) {
    std::vector<std::string> words;
    std::istringstream stream(text);
    for (std::string word; stream >> word;) {
        words.push_back(word);
    }
    return words;
}

void add_row_flags(Subcommand& app, const Context& context, const ReportCommand& command,
                   TableQuery& query) {
    if (command.paging == Paging::kLimited) {
        app.add_options(
            {{"--limit", &query.limit,
              "Stop after this many rows (default: 50 on a terminal, otherwise all)",
              "最多列出的行数（终端默认 50，其余默认全部）", from_to(1, 1'000'000'000)}});
        app.add_flag_callback(
               "--all", [&query] { query.limit = SIZE_MAX; },
               context.say("List all rows", "列出全部记录"))
            ->excludes("--limit");
    }
    if (!query.layout.columns.empty()) {
        app.add_flag_callback(
            "--wide", [&query] { query.layout.columns.clear(); },
            context.say("Show all columns on the screen", "在屏幕上显示全部列"));
    }
    if (query.path == api::GetJournal::kPath) {
        app.add_flag_callback(
            "--keys",
            [&query] {
                query.typed["keys"] = "true";
                if (!query.layout.columns.empty()) {
                    query.layout.columns.insert(query.layout.columns.end(), {"key_label", "keys"});
                    query.layout.spare.emplace_back("keys");
                }
            },
            context.say("Show which of your keys signed", "显示由本方哪把密钥签署"));
    }
    if (query.path == api::GetDeals::kPath) {
        app.add_flag_callback(
            "--products", [&query] { query.typed["products"] = "true"; },
            context.say("With --asset: also the deals of its products",
                        "与 --asset 同用：包括其衍生产品的交易"));
    }
    if (query.path == api::GetStatement::kPath) {
        app.add_options(
            {{"--details", &query.has_details,
              "Always show gross, fee, tax, shares, net and the order, also in CSV and JSON",
              "始终列出总额、服务费、税款、分成、净额和订单，CSV 与 JSON 亦然"}});
    }
    app.add_options(
        {{"--csv", &query.csv, "Write CSV for Excel or WPS", "输出可用 Excel 或 WPS 打开的 CSV"}});
}

// People get the books' statement, which divides each sum and adds up calls. Programs keep the plain one, unless they ask.
Status print_account_statement(Context& context, const TableQuery& plain) {
    if ((plain.csv || context.json) && !plain.has_details) {
        return print_tables(context, plain);
    }
    TableQuery query = plain;
    query.path = api::GetBooksStatement::kPath;
    if (!query.layout.columns.empty()) {
        query.layout.columns = words_in(
            "time entry counterparty title reference order_reference licence_from licence_until "
            "calls gross fee tax shares net cost debit credit balance");
        query.layout.spare = words_in(
            plain.has_details ? ""
                              : "reference licence_from licence_until title order_reference net "
                                "calls shares tax fee gross cost counterparty");
    }
    const Status printed = print_tables(context, query);
    // An older node lacks the route, and only the plain statement has no limit on its length.
    const Code code = printed ? Code::kOk : printed.error().code;
    const bool is_beyond_node = code == Code::kNoSuchResource || code == Code::kTooLong;
    return is_beyond_node && !plain.has_details ? print_tables(context, plain) : printed;
}

void add_report_command(Subcommand& parent, Context& context, const ReportCommand& command,
                        const std::string& prefix) {
    const auto query = std::make_shared<TableQuery>();
    query->path = command.path;
    query->typed["kind"] = command.kind;
    query->layout.columns = words_in(command.columns);
    query->layout.spare = words_in(command.spare);
    query->nothing = context.say(command.nothing, command.nothing_zh);

    auto* app = parent.add_subcommand(command.name, context.say(command.english, command.chinese));
    app->add_options(
        {{"--as", &query->layout.as, "Ask as this organisation", "以该机构的身份查询"}});
    for (const std::string& name : words_in(std::string("day from to at ") + command.flags)) {
        const ReportFlag& flag = *std::ranges::find(kReportFlags, name, &ReportFlag::name);
        app->add_option("--" + name, query->typed[name], context.say(flag.english, flag.chinese))
            ->check(
                [&context](const std::string& value) -> std::string {
                    // An unset shell variable would otherwise widen the question silently.
                    return value.empty() ? context.say("the value is empty", "取值不能为空") : "";
                },
                /*kind=*/"");
    }
    app->get_option("--day")->excludes("--from")->excludes("--to");
    add_row_flags(*app, context, command, *query);
    app->footer(example_footer(context, prefix + command.name + ' ' + command.example));

    on_call(app, context, [&context, query, paging = command.paging] {
        const bool is_screen = !query->csv && !context.json;
        if (paging == Paging::kTop && is_screen && query->typed["top"].empty()) {
            query->typed["top"] = kScreenItemsPerKind;
        } else if (paging == Paging::kWhole) {
            query->limit = SIZE_MAX;
        } else if (paging == Paging::kLimited && query->limit == 0) {
            query->limit = is_screen && context.columns > 0 ? kTerminalRows : SIZE_MAX;
        }
        return query->path == api::GetStatement::kPath ? print_account_statement(context, *query)
                                                       : print_tables(context, *query);
    });
}

}  // namespace

void add_report_commands(Subcommand& app, Context& context) {
    for (const ReportCommand& command : kReportCommands) {
        add_report_command(app, context, command, "sanquan ");
    }
    auto* reports = app.add_group(
        "report", "Reports on the market, the catalogue, money and alerts",
        "市场、目录、资金和预警报表", "sanquan report market-day --as regulator --day yesterday");
    for (const ReportCommand& command : kReportSubcommands) {
        add_report_command(*reports, context, command, "sanquan report ");
    }
}

}  // namespace sanquan::cli
