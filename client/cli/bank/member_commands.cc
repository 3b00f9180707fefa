// `sanquan bank deposit`, `withdraw`, `cancel` and `appeal` for members, and `fail`, with which the bank ends a payout.
#include <memory>

#include "client/bank/values.h"
#include "client/cli/bank/account_papers.h"
#include "client/cli/bank/commands.h"
#include "client/cli/bank/counter.h"
#include "client/cli/bank/own_custody.h"
#include "client/support/read_file.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "ledger/crypto/random.h"
#include "ledger/model/references.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kAppealEvidenceBytesMax = 64U << 20U;

struct BankMemberFlags : BankFlags {
    std::string money;
    std::string reference;
    std::string id;
    std::string reason;
    std::filesystem::path evidence;
    bool paid = false;
};

Status run_bank_deposit(Context& context, const BankMemberFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto member, open_clerk(context, flags));
    SANQUAN_TRY_ASSIGN(const auto own, load_own_custody(member));
    std::string text;
    for (const auto& account : own.accounts) {
        text += context.say(
            "Transfer {0} to this account:\n  name       {1}\n  number     {2}\n  branch     {3}\n "
            " reference  {4}\n",
            "请将 {0} 款项转入以下账户：\n  户名        {1}\n  账号        {2}\n  开户行      "
            "{3}\n  转账附言    {4}\n",
            visible(account.currency()), visible(account.account_name()),
            visible(account.account_number()), visible(account.branch()),
            paint(context, 'b', visible(account.reference())));
    }
    text += context.say(
        "Pay from an account in your registered name, and write the reference in the remark.\nYou "
        "are credited when the bank imports its statement.\n",
        "请使用与登记名称同名的账户付款，并填写上述转账附言。\n银行导入对账单后即可到账。\n");
    boost::json::object shown = own.accounts.front().json();
    shown["accounts"] = own.accounts.json();
    show(context, shown, text);
    return {};
}

Status run_bank_withdraw(Context& context, const BankMemberFlags& flags) {
    SANQUAN_TRY_ASSIGN(auto member, open_clerk(context, flags));
    if (const auto named = typed_bank_money(context, flags.money, flags.currency)) {
        member.currency = named->currency();
    }
    SANQUAN_TRY_ASSIGN(const auto own, load_own_custody(member));
    SANQUAN_TRY_ASSIGN(const std::string currency, own.only_currency(context));
    wire::Operation operation;
    wire::RequestPayout& request = *operation.mutable_request_payout();
    SANQUAN_TRY_ASSIGN(*request.mutable_money(), typed_bank_money(context, flags.money, currency));
    const std::string as = flag_with("as", flags.sending.as);
    if (own.registered.account().empty()) {
        return fail(
            Code::kAccountUnregistered,
            context.say("first register your account: sanquan bank account --number NUMBER "
                        "--branch BRANCH{0}",
                        "请先登记收款账户：sanquan bank account --number 账号 --branch 开户行{0}",
                        as));
    }
    if (own.registered.has_next_account()) {
        context.warn(context.say(
            "Your change of account still waits, so this payout goes to the old account.",
            "账户变更尚未生效，本笔出金将转入原账户。"));
    }
    request.set_reference(flags.reference.empty() ? references::payout(to_hex(random_bytes(8)))
                                                  : flags.reference);
    SendOptions sending = flags.sending;
    sending.remark = [&](const std::string& id) {
        const Remark fate = account_file_remark(context, member, flags);
        return Remark{
            {{"payout", id}, {"reference", request.reference()}},
            context.say("{0} is held for payout {1}.\nUntil the bank files it, you can cancel: "
                        "sanquan bank cancel {1}{2}\n",
                        "已为出金 {1} 预扣 {0}。\n银行编入付款文件之前可以撤销：sanquan bank "
                        "cancel {1}{2}\n",
                        bank::sum_text(context, bank::minor_units(request.money()), currency), id,
                        as) +
                fate.text};
    };
    Status sent = send_operation(context, operation, sending);
    if (!sent && info(sent.error().code).group == CodeGroup::kOperating) {
        sent.error().context += context.say("\nTo repeat the command without asking twice, add{0}",
                                            "\n重新执行时请加上{0}，以免重复申请",
                                            flag_with("reference", request.reference()));
    }
    return sent;
}

Status run_bank_ending(Context& context, const BankMemberFlags& flags) {
    wire::Operation operation;
    operation.mutable_end_payout()->set_payout(bank::plain_account(flags.id));
    operation.mutable_end_payout()->set_reason(flags.reason);
    operation.mutable_end_payout()->set_paid(flags.paid);
    return send_operation(context, operation, flags.sending);
}

Status run_bank_appeal(Context& context, const BankMemberFlags& flags) {
    SANQUAN_TRY_ASSIGN(const Chain chain, context.chain());
    SANQUAN_TRY_ASSIGN(const Bytes evidence,
                       read_whole_file(flags.evidence, kAppealEvidenceBytesMax));
    wire::Operation operation;
    operation.mutable_appeal_stop()->set_subject("revocation/correction/" +
                                                 flags.id.substr(flags.id.rfind('/') + 1));
    operation.mutable_appeal_stop()->set_reason(flags.reason);
    operation.mutable_appeal_stop()->set_evidence(
        Bytes(hash(chain.content_hash(), {evidence}).view()));
    return send_operation(context, operation, flags.sending);
}

}  // namespace

void add_bank_member_commands(Subcommand& group, Context& context) {
    const auto flags = std::make_shared<BankMemberFlags>();
    const auto add = [&](const char* name, const char* english, const char* chinese,
                         const char* example, Status (*run)(Context&, const BankMemberFlags&)) {
        auto* command = group.add_command(name, english, chinese, example);
        on_call(command, context, [&context, flags, run] { return run(context, *flags); });
        return command;
    };
    const OptionRow payout{"payout", &flags->id, "Its id in `sanquan bank withdrawals`",
                           "出金编号（见 `sanquan bank withdrawals`）", mandatory()};
    const OptionRow reason{"--reason", &flags->reason, "Why; the ledger records it",
                           "理由，记入账本", mandatory()};
    const OptionRow currency{"--currency", &flags->currency, "The currency", "币种"};
    auto* failed = add(
        "fail", "Bank: end a payout that was not transferred, and give the money back",
        "银行：终止未能转出的出金，并退还款项",
        "sanquan bank fail PAYOUT --reason 'account closed' --as settlement-bank", run_bank_ending);
    failed->add_options(
        {payout,
         reason,
         {"--paid", &flags->paid, "Regulator: the overdue transfer was made, so nothing goes back",
          "监管方：该笔逾期出金实已支付，不予退还"}});
    add("deposit", "Member: show where to pay in, and your reference",
        "成员机构：查看入金账户和转账附言", "sanquan bank deposit --as platform-company",
        run_bank_deposit)
        ->add_options({bank_as_option(*flags), currency});
    auto* withdraw =
        add("withdraw", "Member: ask for a payout to your registered account",
            "成员机构：申请出金至已登记的账户",
            "sanquan bank withdraw 300.00:CNY --as platform-company", run_bank_withdraw);
    withdraw->add_options({{"money", &flags->money, "The sum, such as 300.00:CNY",
                            "金额，如 300.00:CNY", mandatory()},
                           currency,
                           {"--reference", &flags->reference,
                            "Your own reference, which the ledger accepts only once",
                            "业务编号，同一编号只受理一次"}});
    auto* cancel = add("cancel", "Member: cancel a payout that is not yet in a file",
                       "成员机构：撤销尚未编入付款文件的出金",
                       "sanquan bank cancel PAYOUT --as platform-company", run_bank_ending);
    cancel->add_options({payout});
    auto* appeal =
        add("appeal", "Member: appeal against a correction", "成员机构：对入账更正提出申诉",
            "sanquan bank appeal CORRECTION --reason 'we paid it' --evidence slip.pdf --as "
            "platform-company",
            run_bank_appeal);
    appeal->add_options({{"correction", &flags->id, "Its id in `sanquan bank corrections`",
                          "更正编号（见 `sanquan bank corrections`）", mandatory()},
                         reason,
                         {"--evidence", &flags->evidence,
                          "A file, such as the transfer's slip; only its digest is sent",
                          "证据文件，如转账回单；仅提交其指纹", mandatory()}});
    for (auto* command : {failed, withdraw, cancel, appeal}) {
        add_send_flags(command, flags->sending);
    }
}

}  // namespace sanquan::cli
