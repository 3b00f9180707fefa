// `sanquan bank payouts` and `accounts`: the file for the batch transfer, and the accounts that it pays to.
#include <unistd.h>

#include <algorithm>
#include <memory>

#include "client/bank/private_folder.h"
#include "client/bank/values.h"
#include "client/cli/bank/account_papers.h"
#include "client/cli/bank/commands.h"
#include "client/cli/bank/counter.h"
#include "client/import/sheets/sheet.h"
#include "client/support/directory.h"
#include "client/support/error_text.h"
#include "client/support/read_file.h"
#include "client/support/visible.h"
#include "ledger/crypto/digest.h"

namespace sanquan::cli {
namespace {

struct BankPayoutFlags : BankFlags {
    std::filesystem::path output;
    std::filesystem::path form;
    std::string encoding;
    std::optional<std::uint64_t> again;
    bool not_sent = false;
    std::vector<std::filesystem::path> account_files;
};

std::string written_memo(const std::string& content) {
    return "written-" + hash(HashAlgorithm::kSha256, {content}).hex();
}

Status check_payout_output(const Context& context, const BankPayoutFlags& flags) {
    std::error_code error;
    const std::filesystem::path whole = std::filesystem::absolute(flags.output, error);
    if ((std::filesystem::exists(whole, error) &&
         !std::filesystem::is_regular_file(whole, error)) ||
        std::filesystem::equivalent(whole, flags.form, error) ||
        ::access(whole.parent_path().c_str(), W_OK) != 0) {
        return fail(
            Code::kIo,
            context.say("cannot write {0}, so nothing was filed; choose another file with -o",
                        "无法写入 {0}，未生成付款文件；请用 -o 指定其他文件",
                        flags.output.string()));
    }
    return {};
}

// The output never keeps an earlier run's payouts, which would be paid again. If they are still open, they may not have
// been sent yet either, so that file moves aside, to the path that is returned.
Result<std::string> save_payout_file(const bank::Clerk& clerk, const std::filesystem::path& output,
                                     const std::string& content, const api::ClerkFiling& filing,
                                     const api::ClerkPayoutFile& file) {
    SANQUAN_TRY_ASSIGN(const auto folder, bank::PrivateFolder::open(clerk.folder, clerk.suite));
    const auto earlier = folder.load_memo(
        written_memo(read_whole_file(output, imports::kSheetFileBytesMax).value_or("")));
    const std::uint64_t number = earlier.file();
    const std::string currency = earlier.currency();
    const bool may_be_open =
        currency != file.currency() || (filing.empty() && number != file.file()) ||
        std::ranges::any_of(filing.open_files(),
                            [&](const auto& open) { return open.file() == number; });
    std::filesystem::path aside;
    if (number != 0 && may_be_open) {
        aside = output;
        aside.replace_extension(
            fmt::format("earlier-{}-{}{}", currency, number, output.extension().string()));
        std::error_code error;
        std::filesystem::rename(output, aside, error);
        if (error) {
            return fail(Code::kIo, aside.string() + ": " + error.message());
        }
    }
    if (file.count() > 0) {
        SANQUAN_TRY(folder.save_memo(written_memo(content),
                                     {{"file", file.file()}, {"currency", file.currency()}}));
    }
    SANQUAN_TRY(bank::replace_private_file(output, content));
    return aside.string();
}

std::string bank_payouts_text(const Context& context, const api::ClerkFiling& filing,
                              const api::ClerkPayoutFile& file, const std::string& path,
                              const std::string& moved_to) {
    const auto sum = [&](const std::string& amount) {
        return context.directory().money(amount, file.currency());
    };
    std::string text =
        file.count() == 0
            ? context.say("No payout was filed, so {0} has only headings.\n",
                          "本次未编入任何出金，{0} 中只有表头。\n", visible(path))
            : context.say("Wrote file {0} to {1}. Payouts: {2}, in all {3}.\n",
                          "第 {0} 号付款文件已写入 {1}，共 {2} 笔，合计 {3}。\n", file.file(),
                          visible(path), file.count(), sum(file.total()));
    if (filing.unfinished()) {
        text += context.say(
            "An interrupted command had filed these payouts. If it left a file too, send only one "
            "of the two.\n",
            "这些出金由此前中断的命令编入。如该命令也留下了文件，两份只能提交一份。\n");
    } else if (file.is_copy()) {
        text += context.say(
            "This is a copy with the payouts that are still open. Destroy the original if it turns "
            "up.\n",
            "这是副本，仅含尚未结清的出金。如找回原件，请将其销毁。\n");
    }
    for (const auto& left : filing.left_out()) {
        text += context.say("Left out: {0}, {1}. {2}\n", "未编入：{0}，{1}。{2}\n", left.payout(),
                            sum(left.amount()), visible(left.why()));
    }
    for (const auto& open : filing.open_files()) {
        text += context.say(
            "Payouts of the earlier file {0} that no statement has confirmed: {1}.\n",
            "此前的第 {0} 号文件尚有 {1} 笔未经对账单确认。\n", open.file(), open.count());
    }
    if (!moved_to.empty()) {
        text += context.say(
            "The earlier file of this name is now {0}. If you have not sent it yet, send it too.\n",
            "原同名文件已改名为 {0}；如尚未提交，请一并提交。\n", visible(moved_to));
    }
    if (const std::uint64_t more = filing.more(); more > 0) {
        text += context.say(
            "Payouts that wait for the next file: {0}. Repeat the command with another -o.\n",
            "另有 {0} 笔等待编入下一个文件，请换一个 -o 再执行一次。\n", more);
    }
    return text;
}

Status run_bank_payouts(Context& context, const BankPayoutFlags& flags) {
    SANQUAN_TRY(check_payout_output(context, flags));
    bank::PayoutFileOptions options;
    options.is_workbook = bank::name_key(flags.output.extension().string()) == "xlsx";
    options.encoding = flags.encoding;
    if (!flags.form.empty()) {
        SANQUAN_TRY_ASSIGN(options.bank_template,
                           read_whole_file(flags.form, imports::kSheetFileBytesMax));
    }
    SANQUAN_TRY_ASSIGN(const auto clerk, open_clerk(context, flags));
    // A second command in this folder would take the file in progress for an interrupted one.
    SANQUAN_TRY(bank::PrivateFolder::open(clerk.folder, clerk.suite));
    SANQUAN_TRY_ASSIGN(const OpenFile lock,
                       lock_file(clerk.folder / "payouts.lock", /*wait=*/true));
    SANQUAN_TRY_ASSIGN(const auto papers,
                       portal::PaperClient::open(context, flags.sending.as, flags.papers));
    // A portal that is down must not hold up the payouts to known accounts.
    if (const auto collected = collect_account_papers(clerk, papers); !collected) {
        context.warn(context.say("New account files could not be collected: {0}",
                                 "未能收取新的收款账户文件：{0}",
                                 error_text(context, collected.error())));
    }
    api::ClerkFiling filing;  // empty with --again
    if (!flags.again) {
        SANQUAN_TRY_ASSIGN(filing, api::ClerkFiling::read(carry_out_plan(context, clerk, [&] {
                               return bank::plan_payouts(clerk, options);
                           })));
    }
    const std::uint64_t number = flags.again.value_or(filing.file());
    SANQUAN_TRY_ASSIGN(const auto made,
                       bank::finish_payouts(clerk, number, flags.not_sent, options));
    SANQUAN_TRY_ASSIGN(const auto file, api::ClerkPayoutFile::read(made.report));
    SANQUAN_TRY_ASSIGN(const auto moved_to,
                       save_payout_file(clerk, flags.output, made.content, filing, file));
    SANQUAN_TRY(bank::mark_handed_out(clerk, number));
    boost::json::object report = filing.json();
    if (!moved_to.empty()) {
        report["moved_to"] = moved_to;
    }
    for (const auto& member : made.report) {
        report[member.key()] = member.value();
    }
    report["path"] = flags.output.string();
    show(context, report,
         bank_payouts_text(context, filing, file, flags.output.string(), moved_to));
    return {};
}

Status run_bank_accounts(Context& context, const BankPayoutFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto clerk, open_clerk(context, flags));
    SANQUAN_TRY_ASSIGN(const auto papers,
                       portal::PaperClient::open(context, flags.sending.as, flags.papers));
    const auto show_kept = [&](const api::ClerkAccount& kept) {
        show(context, kept.json(),
             context.say("Kept the account {0} of {1}.\n", "已保存{1}的收款账户 {0}。\n",
                         kept.account(), context.directory().organisation(kept.member())));
    };
    if (flags.account_files.empty()) {
        if (!papers.post().is_in_use()) {
            return fail(Code::kBadRequest,
                        context.say("name the members' files, or the portal with --papers",
                                    "请指定成员机构提交的文件，或用 --papers 指定门户网址"));
        }
        SANQUAN_TRY_ASSIGN(const auto collected, collect_account_papers(clerk, papers));
        std::ranges::for_each(collected, show_kept);
        if (collected.empty()) {
            context.warn(context.say("There is no new account.", "没有新的收款账户。"));
        }
    }
    for (const std::filesystem::path& path : flags.account_files) {
        const auto content = read_whole_file(path, bank::kAccountFileBytesMax);
        const auto taken = api::ClerkAccount::read(
            content ? bank::take_account_file(clerk, *content) : tl::unexpected(content.error()));
        if (taken) {
            show_kept(*taken);
        } else {
            report(context, {taken.error().code, path.string() + ": " + taken.error().context});
        }
    }
    return {};
}

}  // namespace

void add_bank_payout_commands(Subcommand& group, Context& context) {
    const auto flags = std::make_shared<BankPayoutFlags>();
    auto* payouts = group.add_command(
        "payouts", "Bank: write the requested payouts to a file for the batch transfer",
        "银行：将待付出金写入批量转账文件",
        "sanquan bank payouts -o payouts.csv --as settlement-bank");
    payouts->add_note("A payout enters exactly one file, and can then no longer be cancelled.\n",
                      "每笔出金只编入一个文件，编入后不能撤销。\n");
    payouts->add_options({
        {"-o,--output", &flags->output, "The file: .csv or .xlsx", "输出文件：.csv 或 .xlsx",
         mandatory()},
        bank_as_option(*flags),
        papers_option(flags->papers),
        {"--template", &flags->form, "The bank's blank form, whose columns are used",
         "本行的空白模板，按其列顺序输出"},
        {"--encoding", &flags->encoding, "Encoding of a CSV file, such as gb18030",
         "CSV 文件的编码，如 gb18030"},
        {"--again", &flags->again, "Write the open payouts of the lost file with this number",
         "按文件号重新生成丢失的文件，仅含未结出金"},
        {"--not-sent", &flags->not_sent, "You have checked that the bank's system has none of them",
         "已核实银行系统未收到这些出金", only_with("--again")},
    });
    add_bank_flags(payouts, *flags);
    on_call(payouts, context, [&context, flags] { return run_bank_payouts(context, *flags); });

    auto* accounts = group.add_command("accounts", "Bank: check and keep members' account files",
                                       "银行：核验并保存成员机构的收款账户文件",
                                       "sanquan bank accounts account.json --as settlement-bank");
    accounts->add_options(
        {{"files", &flags->account_files, "The members' files (default: those at the portal)",
          "成员机构提交的文件（默认从门户收取）"},
         papers_option(flags->papers),
         bank_as_option(*flags)});
    add_bank_flags(accounts, *flags);
    on_call(accounts, context, [&context, flags] { return run_bank_accounts(context, *flags); });
}

}  // namespace sanquan::cli
