#include "client/bank/sent_files.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <set>

#include "client/bank/values.h"
#include "ledger/model/bank_keys.h"
#include "ledger/model/payment_reference.h"

namespace sanquan::bank {
namespace {

// No folder takes a file with this mark for its own unfinished one, so none writes it out.
constexpr const char* kResumedMark = "resumed";

// That of file 0 names the last one.
std::string sent_memo(const std::string& currency, std::uint64_t file = 0) {
    return fmt::format("sent-{}-{}", currency, file);
}

boost::json::array stored_payouts(const std::vector<SentPayout>& payouts) {
    boost::json::array stored;
    for (const SentPayout& one : payouts) {
        stored.push_back(boost::json::object{{"payout", one.id},
                                             {"member", one.member},
                                             {"account", one.account},
                                             {"amount", std::to_string(one.amount)}});
    }
    return stored;
}

void add_once(std::vector<SentPayout>& payouts, const SentPayout& one) {
    if (std::ranges::count(payouts, one.id, &SentPayout::id) == 0) {
        payouts.push_back(one);
    }
}

void add_stored(std::vector<SentPayout>& payouts, const api::ClerkMemo& memo) {
    for (const auto& one : memo.payouts()) {
        add_once(payouts, {one.payout(), one.member(), one.account(),
                           static_cast<std::int64_t>(one.amount())});
    }
}

Status save_forgotten(const PrivateFolder& folder, const std::string& currency,
                      const std::vector<SentPayout>& payouts) {
    return folder.save_memo("forgotten-" + currency, {{"payouts", stored_payouts(payouts)}});
}

// Moves the payouts of the files that the ledger lacks to the list of forgotten ones. After a crash, it can run again.
Status gather_lost_files(const Clerk& clerk, const PrivateFolder& folder,
                         const wire::CustodyRecord& head) {
    const std::string& currency = head.terms().currency();
    std::vector<SentPayout> payouts;
    add_stored(payouts, folder.load_memo("forgotten-" + currency));
    for (std::uint64_t file = folder.load_memo(sent_memo(currency)).file(); file > 0; --file) {
        const auto memo = folder.load_memo(sent_memo(currency, file));
        SANQUAN_TRY_ASSIGN(const bool is_kept, has_marked_file(clerk, head, memo));
        if (is_kept) {
            return folder.save_memo(sent_memo(currency), {{"file", file}, {"mark", memo.mark()}});
        }
        if (memo.file() != 0) {
            add_stored(payouts, memo);
            SANQUAN_TRY(save_forgotten(folder, currency, payouts));
            SANQUAN_TRY(folder.save_memo(sent_memo(currency, file), {}));
        }
    }
    return folder.save_memo(sent_memo(currency), {});
}

// The request that stands for a sent payout: its own, or a new one of the same payee and sum. Empty if there is none.
Result<std::string> find_request(const Clerk& clerk, PrivateFolder& folder, const SentPayout& sent,
                                 const std::vector<SentPayout>& all, const Payouts& open) {
    if (open.contains(sent.id) && open.at(sent.id).status() == wire::PAYOUT_REQUESTED) {
        return sent.id;
    }
    for (const auto& [id, payout] : open) {
        if (payout.status() == wire::PAYOUT_REQUESTED &&
            minor_units(payout.money()) == sent.amount &&
            std::ranges::count(all, id, &SentPayout::id) == 0) {
            SANQUAN_TRY_ASSIGN(const auto row, load_payee(clerk, folder, id, payout));
            if (sent.has_payee(payout, row)) {
                return id;
            }
        }
    }
    return std::string();
}

}  // namespace

Result<bool> has_marked_file(const Clerk& clerk, const wire::CustodyRecord& head,
                             const api::ClerkMemo& memo) {
    if (memo.file() == 0 || memo.file() > head.files()) {
        return false;
    }
    SANQUAN_TRY_ASSIGN(const auto record,
                       load_payout_file(clerk, head.terms().currency(), memo.file()));
    return to_hex(record.mark()) == memo.mark();
}

Status note_sent_file(const Clerk& clerk, const PrivateFolder& folder, const std::string& currency,
                      std::uint64_t file, const std::vector<SentPayout>& payouts) {
    SANQUAN_TRY_ASSIGN(const auto record, load_payout_file(clerk, currency, file));
    const boost::json::object last{{"file", file}, {"mark", to_hex(record.mark())}};
    boost::json::object whole = last;
    whole["payouts"] = stored_payouts(payouts);
    SANQUAN_TRY(folder.save_memo(sent_memo(currency, file), whole));
    return folder.save_memo(sent_memo(currency), last);
}

tl::unexpected<Error> went_back_refusal(const Clerk& clerk) {
    return fail(
        Code::kHistoryChanged,
        clerk.session.say("the ledger lacks work that this folder has seen, so a transfer "
                          "could be paid twice. If the node only lags, try again later. If "
                          "the ledger was restored, run `sanquan bank resume --as {0}`",
                          "账本缺少本目录已办理的业务，继续办理可能重复付款。如节点只是尚未"
                          "同步，请稍后重试。如账本已从备份恢复，请执行 `sanquan bank resume "
                          "--as {0}`",
                          clerk.bank));
}

Status check_sent_files(const Clerk& clerk, const PrivateFolder& folder,
                        const wire::CustodyRecord& head) {
    const auto last = folder.load_memo(sent_memo(head.terms().currency()));
    SANQUAN_TRY_ASSIGN(const bool is_kept, has_marked_file(clerk, head, last));
    return is_kept || last.file() == 0 ? Status() : went_back_refusal(clerk);
}

Result<std::vector<SentPayout>> load_forgotten_payouts(const Clerk& clerk, PrivateFolder& folder,
                                                       const std::string& currency,
                                                       const Payouts& open) {
    std::vector<SentPayout> noted;
    add_stored(noted, folder.load_memo("forgotten-" + currency));
    std::vector<SentPayout> payouts;
    // Those that were filed again stay in the note, because the ledger may go back once more.
    std::set<std::string> resumed;
    for (const SentPayout& sent : noted) {
        if (resumed.contains(sent.id)) {
            continue;
        }
        SANQUAN_TRY_ASSIGN(const auto payout, load_payout(clerk, currency, sent.id));
        if (payout && payout->file() != 0) {
            SANQUAN_TRY_ASSIGN(const auto file, load_payout_file(clerk, currency, payout->file()));
            if (file.mark() == kResumedMark) {
                resumed.insert(file.payouts().begin(), file.payouts().end());
                continue;
            }
        }
        payouts.push_back(sent);
    }
    SANQUAN_TRY_ASSIGN(const auto waiting, load_waiting_lines(clerk, currency));
    for (const wire::BankLineRecord& line : waiting) {
        // SECURITY: anybody can type the remark of a receipt, and its reversal repeats that remark.
        const LineNote note = line.open() < 0 ? folder.note_or_blank(line.entry()) : LineNote();
        for (const std::string& id : payout_ids_in(note.remark)) {
            if (note.cause == "payout_differs" && open.contains(id) &&
                open.at(id).status() == wire::PAYOUT_REQUESTED) {
                SANQUAN_TRY_ASSIGN(const auto row, load_payee(clerk, folder, id, open.at(id)));
                if (note.account.empty() ? row.amount <= -line.open()
                                         : note.account == row.account) {
                    add_once(payouts, {id, open.at(id).member(), row.account, row.amount});
                }
            }
        }
    }
    return payouts;
}

Result<Plan> plan_resumption(const Clerk& clerk, const std::vector<std::string>& settled) {
    SANQUAN_TRY_ASSIGN(auto folder, PrivateFolder::open(clerk.folder, clerk.suite));
    SANQUAN_TRY_ASSIGN(const auto head, load_custody(clerk));
    const std::string& currency = head.terms().currency();
    SANQUAN_TRY(gather_lost_files(clerk, folder, head));
    if (folder.load_memo(filing_memo(head)).file() > head.files()) {
        SANQUAN_TRY(folder.save_memo(filing_memo(head), {}));
    }
    SANQUAN_TRY_ASSIGN(auto customers, load_customers(clerk, currency));
    SANQUAN_TRY_ASSIGN(const auto open, load_open_payouts(clerk, currency));
    SANQUAN_TRY_ASSIGN(auto payouts, load_forgotten_payouts(clerk, folder, currency, open));
    std::vector<SentPayout> noted;
    add_stored(noted, folder.load_memo("forgotten-" + currency));
    std::vector<SentPayout> filed;
    std::vector<SentPayout> unmatched;
    for (SentPayout& sent : payouts) {
        std::erase_if(noted, [&](const SentPayout& one) { return one.id == sent.id; });
        if (std::ranges::count(settled, sent.id) == 0) {
            SANQUAN_TRY_ASSIGN(const auto id, find_request(clerk, folder, sent, payouts, open));
            sent.id = id.empty() ? sent.id : id;
            (id.empty() || customers[sent.member].is_frozen ? unmatched : filed).push_back(sent);
            noted.push_back(sent);
        }
    }
    SANQUAN_TRY(save_forgotten(folder, currency, noted));
    std::ranges::sort(filed, {}, &SentPayout::id);
    Plan plan{{},
              {{"currency", currency},
               {"day", head.day() == 0 ? "" : text_of_day(head.day())},
               {"file", filed.empty() ? 0 : head.files() + 1},
               {"filed", stored_payouts(filed)},
               {"unmatched", stored_payouts(unmatched)}}};
    for (std::size_t i = 0; i < filed.size(); ++i) {
        if (i % kPayoutsPerFileMax == 0) {
            wire::FilePayouts& filing = *plan.operations.emplace_back().mutable_file_payouts();
            filing.set_currency(currency);
            filing.set_file(head.files() + plan.operations.size());
            filing.set_mark(kResumedMark);
        }
        plan.operations.back().mutable_file_payouts()->add_payouts(filed[i].id);
    }
    return plan;
}

}  // namespace sanquan::bank
