// `sanquan bank waiting`, `lines`, `assign`, `return` and `correct`: what a person decides about booked lines.
#include <memory>
#include <numeric>
#include <set>

#include "client/bank/causes.h"
#include "client/bank/ledger_reads.h"
#include "client/bank/lines.h"
#include "client/cli/bank/commands.h"
#include "client/cli/bank/counter.h"
#include "client/cli/shell/confirm.h"
#include "client/support/aliases.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "ledger/model/payment_reference.h"

namespace sanquan::cli {
namespace {

struct BankLineFlags : BankFlags {
    std::uint64_t line = 0;
    std::string dismissed;
    std::string from;
    std::string member;
    std::vector<std::string> payouts;
    std::uint64_t file = 0;
    std::uint64_t reverses = 0;
    bool own = false;
    bool by_hand = false;
    std::string reference;
    std::string payout;
    std::string money;
    std::string reason;
};

// With --bank, it reads the account of that dismissed bank.
Result<bank::Clerk> open_line_clerk(Context& context, const BankLineFlags& flags) {
    SANQUAN_TRY_ASSIGN(auto clerk, open_clerk(context, flags));
    if (!flags.dismissed.empty()) {
        SANQUAN_TRY_ASSIGN(clerk.bank, organisation_named(context, flags.dismissed));
        if (flags.folder.empty()) {
            clerk.folder = bank::default_folder(context, clerk.bank);
        }
    }
    return clerk;
}

// Only the commands that fit some line of the report.
std::string waiting_advice(const Context& context, const BankLineFlags& flags,
                           const api::ClerkLines& report) {
    const std::string options =
        flag_with("as", flags.sending.as) + flag_with("bank", flags.dismissed) +
        flag_with("currency", flags.currency) + flag_with("folder", flags.folder.string());
    std::set<std::string> advice;
    for (const auto& line : report.lines()) {
        if (line.cause() == "amended") {
            advice.insert(context.say(
                "If line {0} was credited before: sanquan bank assign {0} --reverses "
                "AMENDING_LINE{1}\n",
                "如第 {0} 笔此前已入账：sanquan bank assign {0} --reverses 调账流水序号{1}\n",
                line.number(), options));
        }
        if (line.cause() == "reversed_deposit") {
            advice.insert(context.say(
                "To settle line {0}: sanquan bank correct {1} --reason reversed --also OFFICE{2}\n",
                "处理第 {0} 笔：sanquan bank correct {1} --reason 冲正 --also 复核机构{2}\n",
                line.number(), line.reverses(), options));
        } else if (const auto named = payout_ids_in(line.text());
                   named.size() == 1 && line.cause() == "payout_differs") {
            advice.insert(context.say(
                "If line {0} does belong to that payout: sanquan bank assign {0} --payout {1}{2}\n",
                "如第 {0} 笔确属该笔出金：sanquan bank assign {0} --payout {1}{2}\n", line.number(),
                named.front(), options));
        } else if (line.amount().starts_with('-')) {
            advice.insert(context.say("To explain a debit: sanquan bank assign --help\n",
                                      "认定支出：sanquan bank assign --help\n"));
        } else if (!flags.dismissed.empty()) {
            advice.insert(context.say(
                "To credit a line: sanquan bank assign LINE --to MEMBER --also OFFICE{0}\n",
                "入账：sanquan bank assign 序号 --to 成员机构 --also 复核机构{0}\n", options));
        } else {
            advice.insert(
                context.say("To credit a line: sanquan bank assign LINE --to MEMBER{0}\nTo send it "
                            "back:  sanquan bank return LINE{0}\n",
                            "入账：sanquan bank assign 序号 --to 成员机构{0}\n退回：sanquan bank "
                            "return 序号{0}\n",
                            options));
        }
    }
    if (!advice.empty() && flags.dismissed.empty()) {
        advice.insert(context.say(
            "Where a line is more or less than one payment: sanquan bank split --help\n",
            "流水与款项并非一一对应时：sanquan bank split --help\n"));
    }
    return advice.empty() ? context.say("No line waits.\n", "没有挂账流水。\n")
                          : std::accumulate(advice.begin(), advice.end(), std::string());
}

Status run_bank_waiting(Context& context, const BankLineFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto clerk, open_line_clerk(context, flags));
    SANQUAN_TRY_ASSIGN(const auto report, api::ClerkLines::read(bank::load_waiting(clerk)));
    show(context, report.json(),
         bank_lines_text(context, report.lines(), report.currency()) +
             waiting_advice(context, flags, report));
    return {};
}

Status run_bank_lines(Context& context, const BankLineFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto clerk, open_line_clerk(context, flags));
    SANQUAN_TRY_ASSIGN(const std::uint32_t day, typed_bank_day(context, flags.from));
    SANQUAN_TRY_ASSIGN(const auto report, api::ClerkLines::read(bank::load_booked(clerk, day)));
    std::string lines = bank_lines_text(context, report.lines(), report.currency());
    if (!lines.empty() && flags.from.empty()) {
        lines += context.say("This is the last day with lines. For earlier days, add --from DAY.\n",
                             "以上为最近一天的流水；查看更早的流水请加上 --from 日期。\n");
    }
    show(context, report.json(),
         lines.empty()
             ? context.say("No lines are booked for that period.\n", "该时段没有已入账的流水。\n")
             : lines);
    return {};
}

Result<wire::LineMeaning> assigned_meaning(Context& context, const bank::Clerk& clerk,
                                           const BankLineFlags& flags, const wire::BookLine& line) {
    std::set<std::string> payouts(flags.payouts.begin(), flags.payouts.end());
    if (flags.file != 0) {
        SANQUAN_TRY_ASSIGN(const auto open, bank::load_open_payouts(clerk, line.currency()));
        for (const auto& [id, payout] : open) {
            if (payout.file() == flags.file) {
                payouts.insert(id);
            }
        }
    }
    wire::LineMeaning meaning;
    int choices = 0;
    for (const auto& [is_chosen, kind] :
         {std::pair{!flags.member.empty(), wire::LINE_DEPOSIT},
          {flags.own, wire::LINE_OWN},
          {flags.by_hand, wire::LINE_BY_HAND},
          {flags.reverses != 0, wire::LINE_REVERSAL},
          {!payouts.empty() || flags.file != 0,
           line.change() < 0 ? wire::LINE_PAYOUT : wire::LINE_PAYOUT_RETURNED}}) {
        if (is_chosen) {
            meaning.set_kind(kind);
            ++choices;
        }
    }
    if (choices != 1) {
        return fail(
            Code::kBadRequest,
            context.say("choose one of --to, --own, --by-hand, --payout, --file and --reverses",
                        "请在 --to、--own、--by-hand、--payout、--file 和 --reverses 中选择一项"));
    }
    if (!flags.member.empty()) {
        SANQUAN_TRY_ASSIGN(*meaning.mutable_member(), organisation_named(context, flags.member));
    }
    meaning.mutable_payouts()->Assign(payouts.begin(), payouts.end());
    meaning.set_reverses(flags.reverses);
    return meaning;
}

Status send_resolution(Context& context, const bank::Clerk& clerk, const wire::Operation& operation,
                       const SendOptions& sending) {
    const wire::ResolveLine& resolve = operation.resolve_line();
    SANQUAN_TRY_ASSIGN(const auto cautions, bank::load_cautions(clerk, resolve.currency()));
    if (cautions.contains(resolve.line())) {
        context.warn(context.say("Line {0}: {1}", "第 {0} 笔：{1}", resolve.line(),
                                 bank::waiting_reason(cautions.at(resolve.line()), context)));
        if (can_ask(context) && !ask_yes(context.say("Go on?", "是否继续？"))) {
            context.warn(context.say("Nothing was signed.", "未作任何签名。"));
            context.exit = ExitCode::kRefused;
            return {};
        }
    }
    return send_operation(context, operation, sending);
}

Status run_bank_assign(Context& context, const BankLineFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto clerk, open_line_clerk(context, flags));
    SANQUAN_TRY_ASSIGN(const auto head, bank::load_custody(clerk));
    SANQUAN_TRY_ASSIGN(const auto line,
                       bank::load_line(clerk, head.terms().currency(), flags.line));
    wire::Operation operation;
    wire::ResolveLine& resolve = *operation.mutable_resolve_line();
    resolve.set_currency(head.terms().currency());
    resolve.set_line(flags.line);
    resolve.set_bank(flags.dismissed.empty() ? "" : clerk.bank);
    SANQUAN_TRY_ASSIGN(*resolve.mutable_meaning(),
                       assigned_meaning(context, clerk, flags, line.entry()));
    if (flags.reverses != 0) {
        SANQUAN_TRY_ASSIGN(const auto other,
                           bank::load_line(clerk, resolve.currency(), flags.reverses));
        if (other.entry().meaning().kind() == wire::LINE_DEPOSIT) {
            context.warn(context.say(
                "Line {0} was credited, so its reversal waits for `sanquan bank correct {0}`.",
                "第 {0} 笔已入账，其冲正须经 `sanquan bank correct {0}` 更正后才能结清。",
                flags.reverses));
        }
    }
    SANQUAN_TRY(send_resolution(context, clerk, operation, flags.sending));
    if (context.exit == ExitCode::kRefused && flags.dismissed.empty()) {
        context.warn(context.say(
            "`sanquan bank split` divides or joins lines whose sums do not fit, and frees one that "
            "confirmed the wrong payout. `sanquan bank correct` takes back a credit.",
            "金额不符或确认了错误的出金时，可用 `sanquan bank split` "
            "拆分、合并或重新挂账；撤回入账请用 `sanquan bank correct`。"));
    }
    return {};
}

Status run_bank_return(Context& context, const BankLineFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto clerk, open_clerk(context, flags));
    SANQUAN_TRY_ASSIGN(const auto plan, bank::plan_return(clerk, flags.line));
    SANQUAN_TRY_ASSIGN(const auto line, api::ClerkLine::read(plan.report));
    SendOptions sending = flags.sending;
    sending.remark = [&](const std::string& /*subject*/) {
        return Remark{{},
                      context.say("The next payout file sends it back to {0}, account {1}.\n",
                                  "该笔款项将随下一个付款文件退回{0}（账号 {1}）。\n",
                                  visible(line.name()), visible(line.account()))};
    };
    return send_resolution(context, clerk, plan.operations.front(), sending);
}

Result<wire::Money> load_credited_sum(const bank::Clerk& clerk, const BankLineFlags& flags) {
    if (!flags.reference.empty()) {
        SANQUAN_TRY_ASSIGN(auto credits, bank::load_hand_credits(clerk));
        return credits[flags.reference].money();
    }
    SANQUAN_TRY_ASSIGN(const auto head, bank::load_custody(clerk));
    if (!flags.payout.empty()) {
        SANQUAN_TRY_ASSIGN(const auto payout,
                           bank::load_payout(clerk, head.terms().currency(), flags.payout));
        return payout ? payout->money() : wire::Money();
    }
    SANQUAN_TRY_ASSIGN(const auto line,
                       bank::load_line(clerk, head.terms().currency(), flags.line));
    return line.credit().money();
}

Status run_bank_correct(Context& context, const BankLineFlags& flags) {
    if (flags.sending.also.empty()) {
        return fail(Code::kSecondOfficeRequired,
                    context.say("name it with --also OFFICE, and add --out FILE if its key is "
                                "elsewhere. The reason stays on the ledger, so name no payer in it",
                                "请用 --also 指定复核机构；其密钥不在本机时再加上 --out "
                                "文件。理由将永久记入账本，请勿写入付款人名称"));
    }
    if (flags.line == 0 && flags.reference.empty() && flags.payout.empty()) {
        return fail(Code::kBadRequest,
                    context.say("name the credit by its line, by --reference or by --payout",
                                "请用流水序号、--reference 或 --payout 指定要更正的入账"));
    }
    SANQUAN_TRY_ASSIGN(const auto clerk, open_line_clerk(context, flags));
    SANQUAN_TRY_ASSIGN(wire::Money money, load_credited_sum(clerk, flags));
    if (money.currency().empty()) {
        return fail(Code::kCreditUnknown,
                    context.say("that has credited nobody; see `sanquan bank lines{0}`",
                                "没有对应的入账；见 `sanquan bank lines{0}`",
                                flag_with("as", flags.sending.as)));
    }
    if (!flags.money.empty()) {
        SANQUAN_TRY_ASSIGN(money, typed_bank_money(context, flags.money, money.currency()));
    }
    wire::Operation operation;
    wire::CorrectCredit& correction = *operation.mutable_correct_credit();
    *correction.mutable_money() = money;
    correction.set_line(flags.line);
    correction.set_bank(flags.dismissed.empty() ? "" : clerk.bank);
    correction.set_reference(flags.reference);
    correction.set_payout(flags.payout);
    correction.set_reason(flags.reason);
    SendOptions sending = flags.sending;
    sending.remark = [&](const std::string& id) {
        return Remark{{{"correction", id}},
                      context.say("The member can appeal against {0} with `sanquan bank appeal`.\n",
                                  "成员机构可用 `sanquan bank appeal` 对 {0} 提出申诉。\n", id)};
    };
    return send_operation(context, operation, sending);
}

void add_bank_assign_options(Subcommand& command, BankLineFlags& flags) {
    command.add_options({
        {"--to", &flags.member, "It is a deposit of this member", "记为该成员机构的入金"},
        {"--own", &flags.own, "It is the bank's own charge, interest or top-up",
         "记为银行自有收支（费用、利息或补足款）"},
        {"--by-hand", &flags.by_hand, "issue-money or redeem-money has booked it",
         "已用 issue-money 或 redeem-money 手工入账"},
        {"--payout", &flags.payouts, "It pays this payout, or brings it back",
         "记为该笔出金的付款或退汇", one_value_each()},
        {"--file", &flags.file, "It pays all open payouts of the file with this number",
         "记为该号付款文件中全部未结出金的付款"},
        {"--reverses", &flags.reverses, "It undoes this other line", "记为对另一笔流水的冲正"},
    });
}

void add_bank_correct_options(Subcommand& command, BankLineFlags& flags) {
    command.add_note("A second office signs too. A credit can be corrected once, within 30 days.\n",
                     "须由另一部门共同签名。每笔入账可在 30 天内更正一次。\n");
    command.add_options({
        {"line", &flags.line, "The credit's line in `sanquan bank lines`",
         "该笔入账在 `sanquan bank lines` 中的序号"},
        {"--reference", &flags.reference, "Or the reference of an issue-money",
         "或 issue-money 的记账编号", not_with("line")},
        {"--payout", &flags.payout, "Or a payout that was wrongly reported as failed",
         "或被误报为失败的出金", not_with("line"), not_with("--reference")},
        {"--money", &flags.money, "The sum (default: the whole credit)", "更正金额（默认为全额）"},
        {"--reason", &flags.reason, "Why; the ledger records it, so name no payer",
         "理由；将记入账本，请勿写入付款人名称", mandatory()},
    });
}

}  // namespace

void add_bank_line_commands(Subcommand& group, Context& context) {
    const auto flags = std::make_shared<BankLineFlags>();
    const auto add = [&](const char* name, const char* english, const char* chinese,
                         const char* example, Status (*run)(Context&, const BankLineFlags&)) {
        auto* command = group.add_command(name, english, chinese, example);
        add_bank_flags(command, *flags);
        if (run != run_bank_return) {
            command->add_options(
                {{"--bank", &flags->dismissed, "Work on the account of this dismissed bank",
                  "处理该已解任银行的账户"}});
        }
        on_call(command, context, [&context, flags, run] { return run(context, *flags); });
        return command;
    };
    add("waiting", "Bank: list the lines that wait for a person", "银行：列出待人工处理的挂账流水",
        "sanquan bank waiting --as settlement-bank", run_bank_waiting)
        ->add_options({bank_as_option(*flags)});
    add("lines", "Bank: list the booked lines", "银行：列出已入账的流水",
        "sanquan bank lines --from 2026-11-02 --as settlement-bank", run_bank_lines)
        ->add_options({{"--from", &flags->from, "First day (default: the last day with lines)",
                        "起始日期（默认为最近有流水的一天）"},
                       bank_as_option(*flags)});
    auto* assign =
        add("assign", "Bank: say what a waiting line is", "银行：认定挂账流水的归属",
            "sanquan bank assign 4 --to platform-company --as settlement-bank", run_bank_assign);
    auto* back =
        add("return", "Bank: send a waiting line back to its payer", "银行：将挂账款项原路退回",
            "sanquan bank return 4 --as settlement-bank", run_bank_return);
    auto* correct = add(
        "correct", "Bank: take back a mistaken credit", "银行：更正错误入账",
        "sanquan bank correct 4 --reason 'wrong member' --as settlement-bank --also data-exchange",
        run_bank_correct);
    for (auto* command : {assign, back}) {
        command->add_options({{"line", &flags->line, "Its number in `sanquan bank waiting`",
                               "该笔在 `sanquan bank waiting` 中的序号", mandatory()}});
    }
    add_bank_assign_options(*assign, *flags);
    add_bank_correct_options(*correct, *flags);
    for (auto* command : {assign, back, correct}) {
        add_send_flags(command, flags->sending);
    }
}

}  // namespace sanquan::cli
