// `sanquan bank split` and `resume`: the ways on when lines do not fit payments, and when the ledger went back.
#include <memory>

#include "client/bank/amending.h"
#include "client/bank/sent_files.h"
#include "client/bank/values.h"
#include "client/cli/bank/commands.h"
#include "client/cli/bank/counter.h"
#include "client/support/directory.h"
#include "client/support/last_block.h"
#include "client/support/reader.h"
#include "client/support/visible.h"
#include "ledger/base/number.h"

namespace sanquan::cli {
namespace {

struct BankMendingFlags : BankFlags {
    std::vector<std::string> lines;
    std::vector<std::string> parts;
    std::string reason;
    std::vector<std::string> settled;
};

Status run_bank_split(Context& context, const BankMendingFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto clerk, open_clerk(context, flags));
    SANQUAN_TRY_ASSIGN(const auto head, bank::load_custody(clerk));
    const std::string& currency = head.terms().currency();
    std::set<std::uint64_t> numbers;
    for (const std::string& typed : flags.lines) {
        const auto number = parse_whole<std::uint64_t>(typed);
        if (!number) {
            return fail(Code::kBadRequest,
                        context.say("{0} is not a line's number; write --part before each sum",
                                    "{0} 不是流水序号；每个金额之前都要写 --part", typed));
        }
        numbers.insert(*number);
    }
    std::vector<std::int64_t> parts;
    for (const std::string& typed : flags.parts) {
        SANQUAN_TRY_ASSIGN(const auto money, typed_bank_money(context, typed, currency));
        if (money.currency() != currency) {
            return fail(Code::kBadRequest, context.say("{0}: the account is kept in {1}",
                                                       "{0}：该账户的币种为 {1}", typed, currency));
        }
        parts.push_back(bank::minor_units(money));
    }
    SANQUAN_TRY_ASSIGN(const auto report, api::ClerkLines::read(carry_out_plan(context, clerk, [&] {
                           return bank::plan_split(clerk, numbers, parts, flags.reason);
                       })));
    show(context, report.json(),
         bank_lines_text(context, report.lines(), report.currency()) +
             context.say("Say what each part is with `sanquan bank assign`.\n",
                         "请用 `sanquan bank assign` 逐笔认定。\n"));
    return {};
}

std::string resumption_text(const Context& context, const api::ClerkResumption& report) {
    std::string text;
    const auto list = [&](const auto& payouts, const std::string& heading) {
        text += payouts.empty() ? "" : heading;
        for (const auto& one : payouts) {
            text += fmt::format(
                "  {}  {}  {}\n", one.payout(),
                context.directory().money(std::to_string(one.amount()), report.currency()),
                visible(one.member().empty() ? one.account() : one.member()));
        }
    };
    list(report.filed(),
         context.say("These payouts had left the bank. The ledger now has them as file {0}, and "
                     "there is nothing to send:\n",
                     "以下出金此前已发出，现已补记为第 {0} 号付款文件，无需再次提交：\n",
                     report.file()));
    list(report.unmatched(),
         context.say("These were sent too, but the ledger has no request that can be filed. Their "
                     "payees get no payouts for now. Have each sum requested again, and repeat "
                     "this command; or settle it otherwise, and add --settled PAYOUT:\n",
                     "以下出金也已发出，但账本上没有可补记的申请，现暂停向其收款方出金。请按原金额"
                     "重新申请后再执行本命令；如已另行了结，请加上 --settled 出金编号：\n"));
    return text + (report.day().empty()
                       ? context.say("Import all statements again.\n", "请重新导入全部对账单。\n")
                       : context.say("Import the statements from {0} on again.\n",
                                     "请重新导入自 {0} 起的对账单。\n", report.day()));
}

Status run_bank_resume(Context& context, const BankMendingFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto clerk, open_clerk(context, flags));
    {
        SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, ""));
        SANQUAN_TRY_ASSIGN(const auto lock, bank::PrivateFolder::open(clerk.folder, clerk.suite));
        SANQUAN_TRY(reset_last_block(ledger, clerk.folder));
    }
    SANQUAN_TRY_ASSIGN(const auto report,
                       api::ClerkResumption::read(carry_out_plan(context, clerk, [&] {
                           return bank::plan_resumption(clerk, flags.settled);
                       })));
    show(context, report.json(), resumption_text(context, report));
    return {};
}

}  // namespace

void add_bank_mending_commands(Subcommand& group, Context& context) {
    const auto flags = std::make_shared<BankMendingFlags>();
    auto* split = group.add_command(
        "split", "Bank: divide or join lines, so that each part is one payment",
        "银行：拆分或合并流水，使每部分对应一笔款项",
        "sanquan bank split 4 --part 300.00 --reason 'includes a charge' --as settlement-bank");
    split->add_options({
        {"lines", &flags->lines, "The lines, which are added up", "流水序号；多笔则先合并",
         mandatory()},
        {"--part", &flags->parts, "A part's sum, without a sign; any rest is one more part",
         "某一部分的金额，不带正负号；差额自成一笔", one_value_each()},
        {"--reason", &flags->reason, "Why; the ledger records it, so name no payer",
         "理由；将记入账本，请勿写入付款人名称", mandatory()},
        bank_as_option(*flags),
    });
    add_bank_flags(split, *flags);
    on_call(split, context, [&context, flags] { return run_bank_split(context, *flags); });

    auto* resume = group.add_command(
        "resume", "Bank: go on after the ledger was restored, and pay nothing twice",
        "银行：账本从备份恢复后继续办理，避免重复付款", "sanquan bank resume --as settlement-bank");
    resume->add_options(
        {{"--settled", &flags->settled, "This forgotten payout was settled in another way",
          "账本遗失的该笔出金已另行了结", one_value_each()},
         bank_as_option(*flags)});
    add_bank_flags(resume, *flags);
    on_call(resume, context, [&context, flags] { return run_bank_resume(context, *flags); });
}

}  // namespace sanquan::cli
