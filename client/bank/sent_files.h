// A ledger that is restored from a backup forgets payout files, but their money has left. The folder remembers them.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "client/bank/ledger_reads.h"

namespace sanquan::bank {

// A payout that left the bank.
struct SentPayout {
    std::string id;
    std::string member;  // empty if it sent a receipt back
    std::string account;
    std::int64_t amount = 0;

    [[nodiscard]] bool has_payee(const wire::PayoutRecord& payout, const PayoutRow& row) const {
        return member == payout.member() && (!member.empty() || account == row.account);
    }
};

// The memo of the file that this folder is filing.
inline std::string filing_memo(const wire::CustodyRecord& head) {
    return "filing-" + head.terms().currency();
}

// Whether the ledger has the memo's file, with the memo's mark.
Result<bool> has_marked_file(const Clerk& clerk, const wire::CustodyRecord& head,
                             const api::ClerkMemo& memo);

// Call it before the file's content leaves.
Status note_sent_file(const Clerk& clerk, const PrivateFolder& folder, const std::string& currency,
                      std::uint64_t file, const std::vector<SentPayout>& payouts);

// kHistoryChanged unless the ledger has the last file that this folder sent.
Status check_sent_files(const Clerk& clerk, const PrivateFolder& folder,
                        const wire::CustodyRecord& head);
tl::unexpected<Error> went_back_refusal(const Clerk& clerk);

// What was sent although the ledger does not say so: the payouts of lost files, and requested ones that a debit names.
Result<std::vector<SentPayout>> load_forgotten_payouts(const Clerk& clerk, PrivateFolder& folder,
                                                       const std::string& currency,
                                                       const Payouts& open);

// Files those payouts again without writing a file, and reports the ones that it cannot. It forgets those in `settled`.
Result<Plan> plan_resumption(const Clerk& clerk, const std::vector<std::string>& settled = {});

}  // namespace sanquan::bank
