// What the reports on custody accounts share. Pure.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "ledger/codec/bank.pb.h"
#include "node/reports/figures.h"
#include "node/reports/source.h"

namespace sanquan::reports {

constexpr std::uint64_t kBankRowsShown = 100;

using CustodyAccounts = std::vector<wire::CustodyRecord>;

// Ordered by currency and bank. An empty `currency` gives all.
Result<CustodyAccounts> load_custody_accounts(const Source& source, const std::string& currency);

// Visits the payouts that the reader may read: those of `member`, or all if it is empty.
Status each_payout(const Source& source, const std::string& member,
                   const std::function<void(const std::string&, const wire::PayoutRecord&)>& visit);

inline bool is_open_payout(const wire::PayoutRecord& payout) {
    return payout.status() == wire::PAYOUT_REQUESTED || payout.status() == wire::PAYOUT_FILED;
}

Cell payout_status_cell(wire::PayoutStatus status);
// Records write 0 for "none", and these give an empty cell for it.
Cell bank_day_cell(std::uint64_t day);
inline Cell serial_cell(std::uint64_t number) { return number == 0 ? Cell() : Cell(number); }

// The supply, and what has left it or not yet entered it.
Total owed_by(const wire::Cover& cover);

// At most `top` rows of each account, and of each kind of open item.
Result<Table> open_item_table(const Source& source, const CustodyAccounts& accounts,
                              std::uint64_t top);
Table signed_day_table(const Source& source, const CustodyAccounts& accounts, std::uint64_t top);
Result<Table> bank_amendment_table(const Source& source, const CustodyAccounts& accounts,
                                   std::uint64_t top);
Table payout_file_table(const Source& source, const CustodyAccounts& accounts, std::uint64_t top);

}  // namespace sanquan::reports
