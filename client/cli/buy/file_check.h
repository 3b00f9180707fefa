// `sanquan fetch --check`: compares a downloaded file with the editions that the ledger has registered.
#pragma once

#include <string>

#include "client/cli/shell/command.h"
#include "client/trade/buy/buyer.h"

namespace sanquan::cli::buy {

// kWrongContent if the file is no edition of the asset.
Status check_downloaded_file(Context& context, trade::Buyer& buyer, const std::string& asset,
                             const std::string& file);

}  // namespace sanquan::cli::buy
