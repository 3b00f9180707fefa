// Compares rows whose reference is already used with the sales in the journal.
#pragma once

#include <string>
#include <vector>

#include "client/cli/shell/command.h"
#include "client/cli/trades/trade_rows.h"
#include "client/lib/ledger_client.h"

namespace sanquan::cli {

// Gives each kAlreadyDone row the id of its sale, or refuses it if that sale had other terms.
// When the node has no journal for that time, the row's reason says that its terms were not compared.
void match_earlier_sales(Context& context, client::LedgerClient& ledger, const std::string& sender,
                         std::vector<TradeRow>& trades);

}  // namespace sanquan::cli
