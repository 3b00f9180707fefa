#include "client/cli/bank/counter.h"

#include <algorithm>
#include <array>
#include <memory>
#include <span>

#include "client/bank/sent_files.h"
#include "client/bank/values.h"
#include "client/cli/shell/receipt_text.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/last_block.h"
#include "client/support/money_text.h"
#include "client/support/pages.h"
#include "client/support/patience.h"
#include "client/support/reader.h"
#include "client/support/visible.h"
#include "ledger/base/limits.h"
#include "ledger/model/weight.h"

namespace sanquan::cli {
namespace {

constexpr int kBankPlansMax = 5;
constexpr RulesVersion kFirstBankRules = 4;
constexpr RulesVersion kFirstAmendingRules = 5;

struct BankKindWord {
    std::string_view kind;
    const char* english;
    const char* chinese;
};

constexpr auto kBankKindWords = std::to_array<BankKindWord>({
    {"earlier", "booked before", "此前已入账"},
    {"deposit", "deposit", "入金"},
    {"waiting", "waiting", "挂账待处理"},
    {"payout", "payout confirmed", "出金已确认"},
    {"returned", "payout returned", "出金退汇"},
    {"reversal", "reversal", "冲正"},
    {"own", "the bank's own", "银行自有收支"},
    {"by_hand", "booked by hand", "已手工入账"},
    {"sent_back", "sent back", "原路退回"},
});

// Of a thousand results, only the refused one is worth showing.
tl::unexpected<Error> batch_refusal(const Context& context, const client::SubmitAnswer& answer) {
    const auto receipt = api::Outcome::read(answer.body).value_or(api::Outcome()).receipt();
    boost::json::object shown = answer.body;
    std::string code = receipt.code();
    for (const auto& result : receipt.results()) {
        if (result.code() != "OK") {
            code = result.code();
            boost::json::object shortened = receipt.json();
            shortened["results"].emplace_array().push_back(result.json());
            shown["receipt"] = std::move(shortened);
            break;
        }
    }
    return fail(find_code(code).value_or(Code::kBadAnswer), receipt_text(context, shown));
}

Status send_in_batches(Context& context, const std::string& sender,
                       std::span<const wire::Operation> operations) {
    SANQUAN_TRY_ASSIGN(const Chain chain, context.chain());
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, ""));
    if (std::ranges::any_of(operations,
                            [](const auto& one) { return one.book_line().has_amendment(); }) &&
        ledger.rules() != client::kRulesUnknown && ledger.rules() < kFirstAmendingRules) {
        return fail(Code::kUnknownField,
                    context.say("amending and splitting lines need rules version 5; ask the "
                                "leading group to upgrade the rules",
                                "调账和拆分流水需要第 5 版规则；请提请领导小组升级规则"));
    }
    Progress progress(context, context.say("booking", "正在入账"));
    for (std::size_t next = 0; next < operations.size();) {
        client::TransactionBuilder builder(chain, sender);
        builder.mode(wire::ATOMIC).ledger_time(context.ledger_time());
        const std::size_t end =
            std::min(operations.size(), next + limits::kOperationsPerTransactionMax);
        std::size_t weight = 0;
        do {
            weight += weight_of(operations[next]);
            builder.add(operations[next++]);
        } while (next < end &&
                 weight + weight_of(operations[next]) <= limits::kWeightPerTransactionMax);
        SANQUAN_TRY_ASSIGN(const auto built, builder.build());
        SANQUAN_TRY_ASSIGN(const auto transaction, sign_whole(context, built, {sender}));
        auto answer = ask_patiently(
            [&] { return ledger.submit(transaction, client::Stage::kSealed, kSendTimeout); });
        if (!answer) {
            return fail(
                answer.error().code,
                answer.error().context +
                    context.say("\nThe command is safe to repeat, and continues where it stopped.",
                                "\n可放心重新执行本命令，它会从中断处继续。"));
        }
        if (!answer->accepted) {
            return batch_refusal(context, *answer);
        }
        progress.update(fmt::format("{}/{}", next, operations.size()));
    }
    return {};
}

// Nodes that are only behind the folder stop nothing here, because the notes of sent files guard the payouts.
Status remember_bank_block(Context& context, const bank::Clerk& clerk) {
    if (std::error_code error; !std::filesystem::is_directory(clerk.folder, error)) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, ""));
    SANQUAN_TRY_ASSIGN(const auto lock, bank::PrivateFolder::open(clerk.folder, clerk.suite));
    const Status seen = advance_last_block(ledger, clerk.folder);
    return !seen && seen.error().code == Code::kHistoryChanged ? bank::went_back_refusal(clerk)
                                                               : Status();
}

}  // namespace

void add_bank_flags(Subcommand* command, BankFlags& flags) {
    command->add_options({
        {"--currency", &flags.currency, "The account's currency, if there are several",
         "账户币种（有多个账户时）"},
        {"--folder", &flags.folder,
         "Private folder for names and account numbers (default: bank/ID in the profile)",
         "保存户名和账号的本地目录（默认为配置目录下的 bank/机构编号）"},
    });
}

OptionRow bank_as_option(BankFlags& flags) {
    return {"--as", &flags.sending.as, "Your organisation (alias or id)", "本方机构（别名或编号）",
            mandatory()};
}

Result<bank::Clerk> open_clerk(Context& context, const BankFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto opened, open_ledger(context, flags.sending.as));
    if (const RulesVersion rules = opened.rules();
        rules != client::kRulesUnknown && rules < kFirstBankRules) {
        return fail(Code::kUnknownField,
                    context.say("custody accounts need rules version 4; see `sanquan status`",
                                "存管账户需要第 4 版规则；见 `sanquan status`"));
    }
    const auto ledger = std::make_shared<client::LedgerClient>(std::move(opened));
    const std::string id = profile->organisation_id(flags.sending.as);
    return bank::Clerk{context,
                       [ledger](const std::string& target) { return get_page(*ledger, target); },
                       profile->chain.suite,
                       id,
                       flags.currency,
                       flags.folder.empty() ? bank::default_folder(context, id) : flags.folder};
}

Result<boost::json::object> carry_out_plan(Context& context, const bank::Clerk& clerk,
                                           const std::function<Result<bank::Plan>()>& make_plan) {
    SANQUAN_TRY(remember_bank_block(context, clerk));
    for (int attempt = 1;; ++attempt) {
        SANQUAN_TRY_ASSIGN(bank::Plan plan, make_plan());
        const Status sent = send_in_batches(context, clerk.bank, plan.operations);
        if (sent) {
            SANQUAN_TRY(remember_bank_block(context, clerk));
            return std::move(plan.report);
        }
        const Code code = sent.error().code;
        if (attempt == kBankPlansMax ||
            (code != Code::kLineOutOfTurn && code != Code::kFileOutOfTurn &&
             code != Code::kPayoutStatus)) {
            return tl::unexpected(sent.error());
        }
    }
}

Result<wire::Money> typed_bank_money(const Context& context, const std::string& text,
                                     const std::string& currency) {
    TypedMoney typed{Amount(), currency};
    if (text.find_first_not_of("0123456789.,") == std::string::npos) {
        SANQUAN_TRY_ASSIGN(const unsigned exponent, context.directory().exponent(currency));
        SANQUAN_TRY_ASSIGN(typed.amount, parse_decimal(text, exponent));
    } else {
        SANQUAN_TRY_ASSIGN(typed, context.directory().parse_money(text));
    }
    wire::Money money;
    money.set_currency(typed.currency);
    money.set_amount(typed.amount.encode());
    return money;
}

Result<std::uint32_t> typed_bank_day(Context& context, const std::string& text) {
    if (text.empty()) {
        return 0U;
    }
    const auto time =
        parse_time(text, Zone{}, DayEdge::kStart, [&] { return context.ledger_time(); });
    // A bare number would count milliseconds.
    if (!time || text.find_first_not_of("0123456789") == std::string::npos) {
        return fail(Code::kBadRequest,
                    context.say("{0}: write a day as 2026-12-01, today or yesterday",
                                "{0}：日期请写作 2026-12-01、今天或昨天", text));
    }
    return bank::day_at(*time);
}

const char* bank_kind_text(const Context& context, std::string_view kind) {
    const auto* found = std::ranges::find(kBankKindWords, kind, &BankKindWord::kind);
    return found == kBankKindWords.end() ? "" : context.say(found->english, found->chinese);
}

std::string bank_lines_text(const Context& context, const api::ListOfClerkLine& lines,
                            const std::string& currency) {
    std::vector<std::vector<std::string>> rows = {
        {context.say("line", "序号"), context.say("day", "日期"), context.say("amount", "金额"),
         context.say("name", "对方户名"), context.say("account", "对方账号"),
         context.say("remark", "附言"), context.say("result", "处理结果"),
         context.say("concerns", "涉及")}};
    for (const auto& line : lines) {
        const std::string concerns =
            line.has_reverses() ? context.say("line {0}", "第 {0} 笔", line.reverses())
            : !line.suggested().empty()
                ? context.say("perhaps {0}", "可能是 {0}", visible(line.suggested()))
                : visible(line.member()) + visible(line.payout());
        std::string kind = bank_kind_text(context, line.kind());
        if (line.has_amendment()) {
            kind = context.say("{0} ({1})", "{0}（{1}）", kind, line.amendment());
        }
        rows.push_back({std::to_string(line.number()), line.day(),
                        context.directory().money(line.amount(), currency), visible(line.name()),
                        visible(line.account()), visible(line.text()),
                        line.why().empty()
                            ? kind
                            : context.say("{0}: {1}", "{0}：{1}", kind, visible(line.why())),
                        concerns});
    }
    return rows.size() == 1 ? "" : table(context, rows);
}

}  // namespace sanquan::cli
