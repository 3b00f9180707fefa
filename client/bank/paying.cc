// Puts payouts into files.
//
// The ledger files a payout before any file shows it, so it can be in only one. The folder notes a random mark first, and the
// ledger keeps that mark with the file. After a crash, the mark tells this clerk's unwritten file from a colleague's.
#include <algorithm>
#include <boost/json/array.hpp>
#include <map>

#include "client/bank/clerk.h"
#include "client/bank/ledger_reads.h"
#include "client/bank/sent_files.h"
#include "client/bank/values.h"
#include "client/support/directory.h"
#include "ledger/crypto/random.h"
#include "ledger/model/bank_keys.h"

namespace sanquan::bank {
namespace {

// The file that this folder has filed and not yet handed out, or 0. kHistoryChanged.
Result<std::uint64_t> load_unfinished_file(const Clerk& clerk, const wire::CustodyRecord& head,
                                           const PrivateFolder& folder) {
    const auto memo = folder.load_memo(filing_memo(head));
    SANQUAN_TRY(check_sent_files(clerk, folder, head));
    SANQUAN_TRY_ASSIGN(const bool is_filed, has_marked_file(clerk, head, memo));
    return is_filed ? memo.file() : 0;
}

// An earlier attempt at the same file may still be on its way to a block, so its mark is kept.
Result<Bytes> note_filing(const wire::CustodyRecord& head, const PrivateFolder& folder) {
    if (const auto memo = folder.load_memo(filing_memo(head)); memo.file() > head.files()) {
        return from_hex(memo.mark());
    }
    Bytes mark = random_bytes(kSaltBytes);
    SANQUAN_TRY(
        folder.save_memo(filing_memo(head), {{"file", head.files() + 1}, {"mark", to_hex(mark)}}));
    return mark;
}

Result<std::string> payout_content(const Clerk& clerk, const wire::CustodyRecord& head,
                                   const std::vector<PayoutRow>& rows, PayoutFileOptions options) {
    options.currency = head.terms().currency();
    SANQUAN_TRY_ASSIGN(options.exponent, clerk.session.directory().exponent(options.currency));
    options.payer_account = head.terms().account_number();
    options.payer_name = head.terms().account_name();
    return make_payout_file(rows, options, clerk.session);
}

boost::json::object payout_report(const std::string& id, const wire::PayoutRecord& payout) {
    return {{"payout", id},
            {"member", payout.member()},
            {"amount", std::to_string(minor_units(payout.money()))}};
}

std::string missing_payee_text(const Clerk& clerk, const wire::PayoutRecord& payout) {
    return payout.member().empty()
               ? clerk.session.say(
                     "The folder lacks the payer of line {0}; import its statement again.",
                     "本地目录缺少第 {0} 笔流水的付款方，请重新导入其对账单。", payout.sends_back())
               : clerk.session.say(
                     "The account file of {0} is missing: sanquan bank accounts FILE --as {1}, or "
                     "--papers PORTAL in place of FILE",
                     "缺少 {0} 的收款账户文件：sanquan bank accounts 文件 --as {1}，或用 --papers "
                     "门户网址 代替文件",
                     payout.member(), clerk.bank);
}

// Empty if the payout may enter a file.
std::string why_left_out(const Clerk& clerk, const wire::PayoutRecord& payout, const PayoutRow& row,
                         const Customer& customer, const std::vector<SentPayout>& forgotten) {
    if (std::ranges::any_of(forgotten,
                            [&](const auto& sent) { return sent.has_payee(payout, row); })) {
        return clerk.session.say(
            "The payee got a transfer that the ledger has forgotten: sanquan bank resume --as {0}",
            "已向该收款方转出一笔款项，但账本上没有记录：sanquan bank resume --as {0}", clerk.bank);
    }
    if (row.account.empty()) {
        return missing_payee_text(clerk, payout);
    }
    if (customer.has_uncovered_debt) {
        return clerk.session.say(
            "The member owes a corrected credit. End the payout with `sanquan bank fail`, and "
            "collect with `sanquan org settle-debt`.",
            "该成员机构尚欠已更正的入账。请用 `sanquan bank fail` 终止出金，再用 `sanquan org "
            "settle-debt` 扣收。");
    }
    return customer.is_frozen
               ? clerk.session.say("The member is frozen, or must confirm its account.",
                                   "该成员机构已被冻结，或须重新确认收款账户。")
               : "";
}

boost::json::array open_files_report(const Payouts& open, std::uint64_t except) {
    std::map<std::uint64_t, std::uint64_t> counts;
    for (const auto& [id, payout] : open) {
        if (payout.status() == wire::PAYOUT_FILED && payout.file() != except) {
            ++counts[payout.file()];
        }
    }
    boost::json::array files;
    for (const auto& [file, count] : counts) {
        files.push_back(boost::json::object{{"file", file}, {"count", count}});
    }
    return files;
}

}  // namespace

Result<Plan> plan_payouts(const Clerk& clerk, const PayoutFileOptions& options) {
    SANQUAN_TRY_ASSIGN(auto folder, PrivateFolder::open(clerk.folder, clerk.suite));
    SANQUAN_TRY_ASSIGN(const auto first_head, load_custody(clerk));
    const std::string& currency = first_head.terms().currency();
    SANQUAN_TRY_ASSIGN(auto customers, load_customers(clerk, currency));
    SANQUAN_TRY_ASSIGN(const auto open, load_open_payouts(clerk, currency));
    // Read again, so that an interrupted filing which has just landed is not taken for a day without payouts.
    SANQUAN_TRY_ASSIGN(const auto head, load_custody(clerk));
    SANQUAN_TRY_ASSIGN(const std::uint64_t unfinished, load_unfinished_file(clerk, head, folder));
    SANQUAN_TRY_ASSIGN(const auto forgotten, load_forgotten_payouts(clerk, folder, currency, open));
    std::vector<PayoutRow> rows;
    boost::json::array taken;
    boost::json::array left_out;
    std::size_t more = 0;
    for (const auto& [id, payout] : open) {
        boost::json::object report = payout_report(id, payout);
        if (payout.status() != wire::PAYOUT_REQUESTED) {
            if (payout.file() == unfinished) {
                taken.push_back(std::move(report));
            }
            continue;
        }
        SANQUAN_TRY_ASSIGN(PayoutRow row, load_payee(clerk, folder, id, payout));
        if (const auto why =
                why_left_out(clerk, payout, row, customers[payout.member()], forgotten);
            !why.empty()) {
            report["why"] = why;
            left_out.push_back(std::move(report));
        } else if (unfinished != 0 || std::ssize(rows) == kPayoutsPerFileMax) {
            ++more;
        } else {
            rows.push_back(std::move(row));
            taken.push_back(std::move(report));
        }
    }
    // A template or an encoding that does not serve must be refused before anything is filed.
    SANQUAN_TRY(payout_content(clerk, head, rows, options));
    Plan plan{{},
              {{"file", rows.empty() ? unfinished : head.files() + 1},
               {"currency", currency},
               {"payouts", std::move(taken)},
               {"left_out", std::move(left_out)},
               {"more", more},
               {"unfinished", unfinished != 0},
               {"open_files", open_files_report(open, unfinished)}}};
    if (!rows.empty()) {
        wire::FilePayouts& filing = *plan.operations.emplace_back().mutable_file_payouts();
        filing.set_currency(currency);
        filing.set_file(head.files() + 1);
        SANQUAN_TRY_ASSIGN(*filing.mutable_mark(), note_filing(head, folder));
        for (const PayoutRow& row : rows) {
            filing.add_payouts(row.reference);
        }
    }
    return plan;
}

Result<PayoutFile> finish_payouts(const Clerk& clerk, std::uint64_t file, bool again,
                                  const PayoutFileOptions& options) {
    SANQUAN_TRY_ASSIGN(auto folder, PrivateFolder::open(clerk.folder, clerk.suite));
    SANQUAN_TRY_ASSIGN(const auto head, load_custody(clerk));
    if (file > head.files()) {
        return fail(Code::kFileOutOfTurn,
                    clerk.session.say("the node knows no file {0}; its last one is {1}",
                                      "节点上没有第 {0} 号付款文件，最新的是第 {1} 号", file,
                                      head.files()));
    }
    SANQUAN_TRY_ASSIGN(const std::uint64_t unfinished, load_unfinished_file(clerk, head, folder));
    const bool is_copy = file != 0 && file != unfinished;
    if (is_copy && !again) {
        return fail(
            Code::kPayoutStatus,
            clerk.session.say(
                "file {0} was written before, and a second copy could be paid twice. Only if the "
                "bank's system has none of its open payouts, use --again {0} --not-sent",
                "第 {0} "
                "号付款文件此前已生成，再次生成可能导致重复付款。确认银行系统未收到其中的未结出金后"
                "，方可使用 --again {0} --not-sent",
                file));
    }
    SANQUAN_TRY_ASSIGN(const auto open, load_open_payouts(clerk, head.terms().currency()));
    std::vector<PayoutRow> rows;
    boost::json::array payouts;
    std::vector<SentPayout> sent;
    std::int64_t total = 0;
    for (const auto& [id, payout] : open) {
        if (payout.status() == wire::PAYOUT_FILED && payout.file() == file) {
            SANQUAN_TRY_ASSIGN(PayoutRow row, load_payee(clerk, folder, id, payout));
            if (row.account.empty()) {
                return fail(Code::kAccountUnregistered, missing_payee_text(clerk, payout));
            }
            total += row.amount;
            sent.push_back({id, payout.member(), row.account, row.amount});
            rows.push_back(std::move(row));
            payouts.push_back(payout_report(id, payout));
        }
    }
    SANQUAN_TRY_ASSIGN(std::string content, payout_content(clerk, head, rows, options));
    if (file != 0 && !is_copy) {
        SANQUAN_TRY(note_sent_file(clerk, folder, head.terms().currency(), file, sent));
    }
    return PayoutFile{std::move(content),
                      {{"file", file},
                       {"count", rows.size()},
                       {"total", std::to_string(total)},
                       {"currency", head.terms().currency()},
                       {"is_copy", is_copy},
                       {"payouts", std::move(payouts)}}};
}

Status mark_handed_out(const Clerk& clerk, std::uint64_t file) {
    SANQUAN_TRY_ASSIGN(const auto head, load_custody(clerk));
    SANQUAN_TRY_ASSIGN(const auto folder, PrivateFolder::open(clerk.folder, clerk.suite));
    return folder.load_memo(filing_memo(head)).file() == file
               ? folder.save_memo(filing_memo(head), {})
               : Status();
}

}  // namespace sanquan::bank
