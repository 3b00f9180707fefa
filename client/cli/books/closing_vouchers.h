// The vouchers of a month's closing balances, checked against the figures that the node reported.
#pragma once

#include <string>
#include <vector>

#include "client/api/reports.h"
#include "client/cli/proofs/cover_sheet.h"
#include "client/lib/ledger_client.h"

namespace sanquan::cli {

struct ClosingVouchers {
    // The balances come first. Their vouchers name only a height, so the last one proves that block's time.
    std::vector<Enclosure> enclosures;
    std::vector<std::string> gaps;  // a sentence for each balance without a voucher
};

// kProofInvalid if the ledger holds another sum.
Result<ClosingVouchers> load_closing_vouchers(Context& context, client::LedgerClient& ledger,
                                              const std::string& party,
                                              const api::ListOfMonthBalanceRow& balances);

}  // namespace sanquan::cli
