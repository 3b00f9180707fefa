// `sanquan bank account`: a member shows, registers or changes the account that its payouts go to.
//
// The member's own folder keeps every account file, because the salt in it cannot be recovered from the ledger.
#include <memory>

#include "client/bank/private_folder.h"
#include "client/bank/values.h"
#include "client/cli/bank/account_papers.h"
#include "client/cli/bank/commands.h"
#include "client/cli/bank/counter.h"
#include "client/cli/bank/own_custody.h"
#include "client/support/aliases.h"
#include "client/support/answer.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "ledger/crypto/random.h"

namespace sanquan::cli {
namespace {

struct BankAccountFlags : BankFlags {
    std::string number;
    std::string holder;
    std::string branch;
    std::string paying_bank;
    std::filesystem::path output;
    bool cancel_change = false;
};

std::optional<bank::AccountFile> kept_account(const bank::PrivateFolder& folder,
                                              const std::string& digest) {
    return folder.load_account(from_hex(digest).value_or(""));
}

// Writes the file, sends it if the profile has a portal, and says what is left to do.
Result<std::string> hand_over_account(const Context& context, const portal::PaperClient& papers,
                                      const bank::AccountFile& file,
                                      const std::filesystem::path& output) {
    const std::string content = bank::account_file_text(file);
    SANQUAN_TRY(bank::replace_private_file(output, content));
    if (papers.post().url().empty()) {
        return context.say(
            "Give {0} to the bank, which cannot pay without it.\nTo send it through your "
            "exchange's portal, repeat this command with --papers PORTAL.\n",
            "请将 {0} 交给结算银行，否则银行无法付款。\n如需通过交易中心的门户发送，请加上 "
            "--papers 门户网址，再执行一次。\n",
            visible(output.string()));
    }
    SANQUAN_TRY(papers.send("account/" + file.bank, "account-" + file.member + ".json", content));
    return context.say(
        "The account file waits for the bank at {0}, whose operator can read it too.\n",
        "收款账户文件已送达 {0}，等待银行收取；门户运营方也能读取该文件。\n", papers.post().url());
}

Status show_bank_account(Context& context, const BankAccountFlags& flags, const bank::Clerk& member,
                         const portal::PaperClient& papers, const OwnCustody& own) {
    SANQUAN_TRY_ASSIGN(const auto folder, bank::PrivateFolder::open(member.folder, member.suite,
                                                                    /*is_written=*/false));
    const std::string as =
        flag_with("as", flags.sending.as) + flag_with("currency", flags.currency);
    const auto words = [&](const std::string& digest) -> std::string {
        const auto file = kept_account(folder, digest);
        return file ? visible(context.say("{0} ({1}, {2})", "{0}（{1}，{2}）", file->account,
                                          file->holder, file->branch))
                    : context.say("an account that was not registered from this folder",
                                  "在别处登记的账户");
    };
    boost::json::object shown = own.registered.json();
    std::string text =
        own.registered.has_account()
            ? context.say("Payouts go to {0}.\n", "出金转入：{0}。\n",
                          words(own.registered.account()))
            : context.say(
                  "You have no account yet: sanquan bank account --number NUMBER --branch "
                  "BRANCH{0}\n",
                  "尚未登记收款账户：sanquan bank account --number 账号 --branch 开户行{0}\n", as);
    const bool is_changing = own.registered.has_next_account();
    if (is_changing) {
        text += context.say(
            "From {0} they go to {1}.\nTo stop that: sanquan bank account --cancel-change{2}\n",
            "自 {0} 起改为：{1}。\n撤销变更：sanquan bank account --cancel-change{2}\n",
            time_text({own.registered.next_from()}, context.zone),
            words(own.registered.next_account()), as);
    }
    if (!flags.output.empty()) {
        const auto file = kept_account(
            folder, is_changing ? own.registered.next_account() : own.registered.account());
        if (!file) {
            return fail(
                Code::kAccountUnregistered,
                context.say("this folder has no file of your account; register it anew with "
                            "--number and --branch",
                            "本地目录中没有该账户的文件；请用 --number 和 --branch 重新登记"));
        }
        SANQUAN_TRY_ASSIGN(const std::string next,
                           hand_over_account(context, papers, *file, flags.output));
        shown["file"] = flags.output.string();
        text += next;
    } else {
        const Remark fate = account_file_remark(context, member, flags);
        shown.insert(fate.members.begin(), fate.members.end());
        text += fate.text;
    }
    show(context, shown, text);
    return {};
}

Result<bank::AccountFile> typed_account(Context& context, const BankAccountFlags& flags,
                                        const OwnCustody& own) {
    wire::Text names;
    SANQUAN_TRY(read_record(own.names.json(), names));
    const std::string& name = names.zh().empty() ? names.en() : names.zh();
    bank::AccountFile file{own.registered.member(),
                           own.accounts.front().bank(),
                           own.registered.currency(),
                           flags.holder.empty() ? name : flags.holder,
                           bank::plain_account(flags.number),
                           flags.branch,
                           ""};
    if (!flags.paying_bank.empty()) {
        SANQUAN_TRY_ASSIGN(file.bank, organisation_named(context, flags.paying_bank));
    } else if (own.accounts.size() > 1) {
        return fail(Code::kBadRequest,
                    context.say("choose the bank that pays you, as with --bank {0}",
                                "请指定付款的结算银行，如 --bank {0}", file.bank));
    }
    // Dropping these signs would turn a masked or rounded number into somebody else's.
    if (flags.number.find_first_of("*.+?") != std::string::npos ||
        flags.number.find("＊") != std::string::npos) {
        return fail(Code::kBadText,
                    context.say("type the whole account number", "请填写完整的账号"));
    }
    SANQUAN_TRY(bank::check_account(file, context));
    if (!bank::is_named(names, file.holder)) {
        return fail(Code::kBadText,
                    context.say("the bank pays only to an account in your registered name, {0}",
                                "银行只向与登记名称“{0}”同名的账户付款", name));
    }
    return file;
}

Status run_bank_account(Context& context, const BankAccountFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto member, open_clerk(context, flags));
    SANQUAN_TRY_ASSIGN(const auto own, load_own_custody(member));
    wire::Operation operation;
    wire::RegisterAccount& terms = *operation.mutable_register_account();
    SANQUAN_TRY_ASSIGN(*terms.mutable_currency(), own.only_currency(context));
    if (flags.cancel_change) {
        return send_operation(context, operation, flags.sending);
    }
    SANQUAN_TRY_ASSIGN(const auto papers,
                       portal::PaperClient::open(context, flags.sending.as, flags.papers));
    if (flags.number.empty()) {
        return show_bank_account(context, flags, member, papers, own);
    }
    SANQUAN_TRY_ASSIGN(const auto folder, bank::PrivateFolder::open(member.folder, member.suite));
    SANQUAN_TRY_ASSIGN(bank::AccountFile file, typed_account(context, flags, own));
    file.salt = to_hex(random_bytes(bank::kSaltBytes));
    // The same account keeps its salt, so that repeating the command starts no waiting period.
    for (const std::string& digest : {own.registered.next_account(), own.registered.account()}) {
        if (const auto kept = kept_account(folder, digest); kept && kept->account == file.account &&
                                                            kept->holder == file.holder &&
                                                            kept->branch == file.branch) {
            file.salt = kept->salt;
        }
    }
    const std::filesystem::path output =
        flags.output.empty() ? std::filesystem::path("account-" + file.member + ".json")
                             : flags.output;
    SANQUAN_TRY(folder.save_account(file));
    SANQUAN_TRY_ASSIGN(const std::string next, hand_over_account(context, papers, file, output));
    terms.set_bank(file.bank);
    terms.set_account(bank::account_digest(file, member.suite));
    const bool is_change =
        own.registered.has_account() && own.registered.account() != to_hex(terms.account());
    SendOptions sending = flags.sending;
    sending.remark = [&](const std::string& /*subject*/) {
        const std::string effect =
            is_change
                ? context.say("After the waiting period, payouts go to {0} ({1}).\n",
                              "等待期届满后，出金转入 {0}（{1}）。\n", file.account, file.holder)
                : context.say("Payouts go to {0} ({1}).\n", "出金转入 {0}（{1}）。\n", file.account,
                              file.holder);
        return Remark{{{"file", output.string()}, {"is_change", is_change}}, effect + next};
    };
    return send_operation(context, operation, sending);
}

}  // namespace

void add_bank_account_command(Subcommand& group, Context& context) {
    const auto flags = std::make_shared<BankAccountFlags>();
    auto* command = group.add_command(
        "account", "Member: show, register or change the account for your payouts",
        "成员机构：查看、登记或变更收款账户",
        "sanquan bank account --number 6222000011112222 --branch 'Harbour Branch' -o account.json "
        "--as platform-company");
    command->add_note(
        "Registering needs an administrator's key, and a change has a waiting period.\nThe ledger "
        "gets only a salted digest. The bank gets the file from you, or through --papers.\n",
        "登记须使用管理员密钥，变更须经过等待期。\n账本只记录加盐指纹，文件由本方交给银行，或用 "
        "--papers 经门户发送。\n");
    command->add_options({
        {"--number", &flags->number, "The account's number", "账号"},
        {"--branch", &flags->branch, "The bank and branch that keep it", "开户行",
         only_with("--number")},
        {"--holder", &flags->holder, "The account's name (default: your registered name)",
         "户名（默认为登记名称）", only_with("--number")},
        {"--bank", &flags->paying_bank, "The settlement bank that pays, if there are several",
         "付款的结算银行（有多家时）", only_with("--number")},
        {"-o,--output", &flags->output, "The file for the bank", "交给银行的文件"},
        papers_option(flags->papers),
        {"--cancel-change", &flags->cancel_change, "Withdraw the change that waits",
         "撤销尚未生效的变更", not_with("--number")},
    });
    command->get_option("--number")->needs("--branch");
    add_bank_flags(command, *flags);
    add_send_flags(command, flags->sending);
    on_call(command, context, [&context, flags] { return run_bank_account(context, *flags); });
}

}  // namespace sanquan::cli
