// `sanquan bank open` and `reconcile`, and the commands that show one table of a report.
#include <algorithm>
#include <array>
#include <memory>

#include "client/api/request.h"
#include "client/api/requests.h"
#include "client/bank/values.h"
#include "client/books/report_tables.h"
#include "client/cli/bank/account_papers.h"
#include "client/cli/bank/commands.h"
#include "client/cli/bank/counter.h"
#include "client/cli/reports/table_screen.h"
#include "client/lib/ledger_client.h"
#include "client/support/directory.h"

namespace sanquan::cli {
namespace {

struct CustodyFlags : BankFlags {
    std::string account;
    std::string holder;
    std::string branch;
    std::string balance;
    std::string day;
    std::uint32_t top = 100;
    bool dry_run = false;
    bool require_cover = false;
};

struct BankList {
    const char* command;
    const char* path;
    const char* table;
    const char* english;
    const char* chinese;
    const char* example;
};

constexpr auto kBankLists = std::to_array<BankList>({
    {"withdrawals", api::GetCustodyReport::kPath, "payouts", "List payouts and their states",
     "列出出金及其状态", "sanquan bank withdrawals --as platform-company"},
    {"corrections", api::GetCustodyReport::kPath, "corrections", "List corrected credits",
     "列出入账更正", "sanquan bank corrections --as platform-company"},
    {"amendments", api::GetReconciliationReport::kPath, "amendments",
     "Regulator: list what the bank has amended", "监管方：查看银行的调账记录",
     "sanquan bank amendments --as regulator"},
    {"days", api::GetReconciliationReport::kPath, "days",
     "Regulator: list the signed and the missing days", "监管方：查看每日对账结果及缺漏",
     "sanquan bank days --as regulator"},
});

Result<api::Tables> load_bank_report(const bank::Clerk& clerk, const char* path,
                                     const std::string& currency, std::uint32_t top) {
    api::Request request(path);
    request.set("top", std::to_string(top));
    request.set("lang", clerk.session.say("en", "zh"));
    request.set("currency", currency);
    return api::Tables::read(clerk.ask(request.target()));
}

std::string bank_table_text(const Context& context, const api::Tables& answer, const char* table) {
    ScreenLayout layout;
    layout.only_table = table;
    return tables_screen(context, answer, layout);
}

Status run_bank_list(Context& context, const CustodyFlags& flags, const BankList& list) {
    SANQUAN_TRY_ASSIGN(const auto clerk, open_clerk(context, flags));
    SANQUAN_TRY_ASSIGN(const auto answer,
                       load_bank_report(clerk, list.path, flags.currency, flags.top));
    // The table of amendments exists only once there is one.
    const auto found = books::table_rows(answer, list.table);
    if (!found && std::string_view(list.table) == "amendments") {
        show(context, {{list.table, boost::json::array()}},
             context.say("There are none.\n", "暂无记录。\n"));
        return {};
    }
    SANQUAN_TRY(found);
    const auto& rows = *found;
    Remark fate;
    if (std::string_view(list.table) == "payouts") {
        SANQUAN_TRY_ASSIGN(const auto payouts, api::PayoutStateRow::read_rows(rows));
        const auto waiting = std::ranges::find_if(payouts, [&](const auto& row) {
            return row.member() == clerk.bank && row.status() == "requested";
        });
        if (waiting != payouts.end()) {
            bank::Clerk member = clerk;
            member.currency = (*waiting).currency();
            fate = account_file_remark(context, member, flags);
        }
    }
    fate.members[list.table] = rows.json();
    show(context, fate.members,
         rows.empty() ? context.say("There are none.\n", "暂无记录。\n")
                      : bank_table_text(context, answer, list.table) + fate.text);
    if (rows.size() >= flags.top) {
        context.warn(
            context.say("There may be more; raise --top.", "可能还有更多记录，请调大 --top。"));
    }
    return {};
}

Status run_bank_open(Context& context, const CustodyFlags& flags) {
    SANQUAN_TRY_ASSIGN(auto clerk, open_clerk(context, flags));
    SANQUAN_TRY_ASSIGN(const auto balance,
                       typed_bank_money(context, flags.balance.empty() ? "0" : flags.balance,
                                        flags.currency.empty() ? "CNY" : flags.currency));
    if (bank::minor_units(balance) == 0 && !balance.amount().empty()) {
        return fail(Code::kAmountOverflow, flags.balance);
    }
    clerk.currency = balance.currency();
    const auto head = bank::load_custody(clerk);
    if (!head && head.error().code != Code::kCustodyUnknown) {
        return tl::unexpected(head.error());
    }
    if (!head && (flags.account.empty() || flags.holder.empty() || flags.branch.empty())) {
        return fail(Code::kBadRequest,
                    context.say("a new account needs --account, --holder and --branch",
                                "首次登记须提供 --account、--holder 和 --branch"));
    }
    wire::Operation operation;
    wire::OpenCustody& terms = *operation.mutable_open_custody();
    terms = head ? head->terms() : wire::OpenCustody();
    wire::OpenCustody typed;
    typed.set_currency(clerk.currency);
    typed.set_account_number(bank::plain_account(flags.account));
    typed.set_account_name(flags.holder);
    typed.set_branch(flags.branch);
    SANQUAN_TRY_ASSIGN(const std::uint32_t day, typed_bank_day(context, flags.day));
    typed.set_day(day);
    terms.MergeFrom(typed);
    if (!flags.balance.empty()) {
        terms.set_opening(bank::minor_units(balance));
    }
    if (head && head->lines() > 0 &&
        (terms.opening() != head->terms().opening() || terms.day() != head->terms().day())) {
        return fail(
            Code::kLineMismatch,
            context.say(
                "lines are booked, so the opening is fixed; leave out --balance and --day. If it "
                "was wrong, give the first statement to `sanquan bank import --amend`",
                "已有流水入账，期初数据不能再改；请去掉 --balance 和 --day。如期初余额有误，请用 "
                "`sanquan bank import --amend` 导入首份对账单"));
    }
    SendOptions sending = flags.sending;
    sending.remark = [&](const std::string& /*subject*/) {
        return Remark{
            {},
            context.say("Members now pay into account {0}. Its opening balance is {1}.\n",
                        "成员机构现可向账户 {0} 入金，期初余额 {1}。\n", terms.account_number(),
                        bank::sum_text(context, terms.opening(), clerk.currency))};
    };
    return send_operation(context, operation, sending);
}

Status run_bank_reconcile(Context& context, const CustodyFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto clerk, open_clerk(context, flags));
    SANQUAN_TRY_ASSIGN(const std::uint32_t day, typed_bank_day(context, flags.day));
    api::ClerkSigning signing;
    if (!flags.dry_run) {
        SANQUAN_TRY_ASSIGN(signing, api::ClerkSigning::read(carry_out_plan(context, clerk, [&] {
                               return bank::plan_reconciliation(
                                   clerk, day == 0 ? "" : bank::text_of_day(day));
                           })));
    }
    SANQUAN_TRY_ASSIGN(
        const auto answer,
        load_bank_report(clerk, api::GetReconciliationReport::kPath,
                         flags.dry_run ? flags.currency : signing.currency(), flags.top));
    SANQUAN_TRY_ASSIGN(const auto sums,
                       books::read_table<api::ReconciliationRow>(answer, "reconciliation"));
    SANQUAN_TRY_ASSIGN(const auto accounts, books::table_rows(answer, "accounts"));
    if (accounts.empty()) {
        SANQUAN_TRY(bank::load_custody(clerk));  // refuses, and says how to open one
    }
    std::string text;
    for (const char* name : {"reconciliation", "difference", "open_items"}) {
        text += bank_table_text(context, answer, name);
    }
    boost::json::object shown = answer.json();
    shown["covered"] = true;
    for (const auto& row : sums) {
        const std::string sum = context.directory().money(row.amount(), row.currency());
        if (row.item() == api::ReconciliationRowItem::kShortfall) {
            shown["covered"] = false;
            context.exit = flags.require_cover ? ExitCode::kRefused : context.exit;
            text +=
                paint(context, 'r',
                      context.say("The account is short of {0}.\n", "存管资金缺口 {0}。\n", sum));
        } else if (row.item() == api::ReconciliationRowItem::kSurplus) {
            text += context.say("The account covers the ledger, with {0} to spare.\n",
                                "存管资金足额，结余 {0}。\n", sum);
        }
    }
    if (flags.dry_run) {
        text += context.say("Nothing was signed.\n", "未作任何签名。\n");
    } else {
        shown["signed"] = signing.json();
        text += context.say("Signed the result of {0}, which the regulator can now see.\n",
                            "已签署 {0} 的对账结果，监管方可随时查看。\n", signing.day());
        if (bank::day_from_text(signing.day()) + 1 < bank::day_at(context.ledger_time())) {
            text += context.say(
                "Import the later statements. If nothing has moved since, repeat this command with "
                "--day yesterday.\n",
                "请导入此后的对账单。如此后没有流水，请加上 --day 昨天 再执行本命令。\n");
        }
    }
    show(context, shown, text);
    return {};
}

void add_custody_commands(Subcommand& group, Context& context,
                          const std::shared_ptr<CustodyFlags>& flags) {
    auto* reconcile = group.add_command(
        "reconcile", "Bank: compare the account with the ledger, and sign the day's result",
        "银行：核对存管账户与账本，并签署当日结果", "sanquan bank reconcile --as settlement-bank");
    reconcile->add_options({
        bank_as_option(*flags),
        {"--day", &flags->day, "The day to sign (default: the last one imported)",
         "要签署的日期（默认为最近导入的一天）"},
        {"--dry-run", &flags->dry_run, "Only show the result", "仅显示结果，不签署",
         not_with("--day")},
        {"--require-cover", &flags->require_cover,
         "Exit with 3 on a shortfall, which is signed all the same",
         "有资金缺口时以退出码 3 结束，对账结果照常签署"},
    });
    add_bank_flags(reconcile, *flags);
    on_call(reconcile, context, [&context, flags] { return run_bank_reconcile(context, *flags); });

    auto* open = group.add_command(
        "open", "Bank: publish the custody account, or change its details",
        "银行：登记存管账户或变更其信息",
        "sanquan bank open --account 5300000000000001 --holder 'Data Market Custody' --branch "
        "'Lake Branch' --balance 10000.00:CNY --as settlement-bank");
    open->add_options({
        {"--account", &flags->account, "The account's number", "账号"},
        {"--holder", &flags->holder, "The account's name", "户名"},
        {"--branch", &flags->branch, "The branch that keeps it", "开户行"},
        {"--balance", &flags->balance, "The balance before the first line to import (default: 0)",
         "首笔待导入流水之前的余额（默认为 0）"},
        {"--day", &flags->day, "Imports leave out lines before this day",
         "起始日期，更早的流水不予入账"},
        {"--currency", &flags->currency, "The currency (default: that of --balance, or CNY)",
         "币种（默认同 --balance，或为 CNY）"},
    });
    add_send_flags(open, flags->sending);
    on_call(open, context, [&context, flags] { return run_bank_open(context, *flags); });
}

}  // namespace

void add_bank_commands(Subcommand& app, Context& context) {
    Subcommand& group = *app.get_subcommand("bank");
    group.footer(example_footer(context,
                                "sanquan bank import statement.xlsx --as settlement-bank\n"
                                "  sanquan bank payouts -o payouts.csv --as settlement-bank\n"
                                "  sanquan bank reconcile --as settlement-bank"));
    const auto flags = std::make_shared<CustodyFlags>();
    add_bank_import_command(group, context);
    add_bank_payout_commands(group, context);
    add_custody_commands(group, context, flags);
    add_bank_line_commands(group, context);
    add_bank_mending_commands(group, context);
    add_bank_member_commands(group, context);
    add_bank_account_command(group, context);
    for (const BankList& list : kBankLists) {
        auto* command = group.add_command(list.command, list.english, list.chinese, list.example);
        command->add_options(
            {bank_as_option(*flags),
             {"--currency", &flags->currency, "Only this currency", "仅限该币种"},
             {"--top", &flags->top, "Rows at most (default: 100)", "最多显示的行数（默认 100）"}});
        on_call(command, context,
                [&context, flags, &list] { return run_bank_list(context, *flags, list); });
    }
}

}  // namespace sanquan::cli
