// What the bank's work reads from the ledger. Every function also fails as Clerk::ask does.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "client/bank/clerk.h"
#include "client/bank/private_folder.h"

namespace sanquan::bank {

struct Customer {
    wire::Text names;
    bool is_frozen = false;
    bool has_uncovered_debt = false;
    Bytes account;       // the digest in force
    Bytes next_account;  // while a change waits
};

using Customers = std::map<std::string, Customer>;
using Payouts = std::map<std::string, wire::PayoutRecord>;
using BookedLines = std::vector<wire::BankLineRecord>;

// Everybody, or only `member`.
Result<Customers> load_customers(const Clerk& clerk, const std::string& currency,
                                 const std::string& member = {});

// From `day` up to `head`, even if the ledger has moved on since.
Result<BookedLines> load_lines_from(const Clerk& clerk, const wire::CustodyRecord& head,
                                    std::uint32_t day);
// Puts back into the entries of these ascending lines what the ledger stores beside them.
Status attach_amendments(const Clerk& clerk, BookedLines& lines);
Result<BookedLines> load_waiting_lines(const Clerk& clerk, const std::string& currency);
// kLineUnknown.
Result<wire::BankLineRecord> load_line(const Clerk& clerk, const std::string& currency,
                                       std::uint64_t line);

Result<Payouts> load_open_payouts(const Clerk& clerk, const std::string& currency);
// Nothing unless the payout is this bank's, in this currency.
Result<std::optional<wire::PayoutRecord>> load_payout(const Clerk& clerk,
                                                      const std::string& currency,
                                                      const std::string& id);
Result<wire::PayoutFileRecord> load_payout_file(const Clerk& clerk, const std::string& currency,
                                                std::uint64_t file);

// What `issue-money` has credited, by reference.
Result<std::map<std::string, wire::CreditRecord>> load_hand_credits(const Clerk& clerk);

// Where the payout goes. The account is empty if the folder does not know it.
Result<PayoutRow> load_payee(const Clerk& clerk, PrivateFolder& folder, const std::string& id,
                             const wire::PayoutRecord& payout);

}  // namespace sanquan::bank
