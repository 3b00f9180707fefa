// The voucher of a settled order on the buyer's disk.
#pragma once

#include <filesystem>
#include <string>

#include "client/trade/buy/buyer.h"
#include "ledger/proof/trade_voucher.h"

namespace sanquan::trade {

// kIo unless the voucher can be written, and without replacing the bought file `out`.
Status check_voucher_path(const Buyer& buyer, const std::filesystem::path& voucher,
                          const std::filesystem::path& out);

// If `path` holds anything but this order's voucher, that file stays, and `path` changes to a name with the order's id.
Result<VerifiedTrade> save_voucher(Buyer& buyer, const std::string& order,
                                   std::filesystem::path& path);

}  // namespace sanquan::trade
