// The sales that a sender has booked of a file's assets, from the journal.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "client/import/trades/trade_rows.h"
#include "client/lib/ledger_client.h"
#include "client/support/session.h"

namespace sanquan::imports {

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

Result<BookedSales> load_booked_sales(Session& session, client::LedgerClient& ledger,
                                      const std::string& sender,
                                      const std::vector<TradeRow>& trades);

}  // namespace sanquan::imports
