// The sales that a sender has booked of a file's assets, from the journal.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "client/cli/shell/command.h"
#include "client/cli/trades/trade_rows.h"
#include "client/lib/ledger_client.h"

namespace sanquan::cli {

struct BookedSale {
    std::string asset;
    std::string seller;
    std::string buyer;
    RowPrice price;
    std::string id;
    std::string transaction;
    TimeMs time;
};

struct BookedSales {
    std::map<std::string, BookedSale> by_reference;
    bool is_complete = true;  // false if the node does not have the whole journal
};

Result<BookedSales> load_booked_sales(Context& context, client::LedgerClient& ledger,
                                      const std::string& sender,
                                      const std::vector<TradeRow>& trades);

}  // namespace sanquan::cli
