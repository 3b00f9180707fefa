// `sanquan fetch --check`: compares a downloaded file with the editions that the ledger has registered.
#pragma once

#include <string>
#include <vector>

#include "client/cli/shell/command.h"
#include "client/trade/buy/buyer.h"

namespace sanquan::cli::buy {

// kWrongContent at the first file that is not an edition of the asset. One that is not as described only gives a warning.
Status check_downloaded_files(Context& context, trade::Buyer& buyer, const std::string& asset,
                              const std::vector<std::string>& files);

}  // namespace sanquan::cli::buy
