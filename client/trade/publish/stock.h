// What the ledger says that a seller's service should hold. `sanquan serve rebuild` looks for it. Main thread.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "client/support/session.h"
#include "client/trade/publish/seller_ledger.h"

namespace sanquan::trade {

struct StockFile {
    std::string asset;
    std::string content;  // the fingerprint, in hexadecimal
    std::uint64_t edition = 0;
    std::string name = {};  // that the file probably has
    bool is_due = false;    // it is on sale, or somebody may have paid for it
    bool is_sample = false;
    bool is_copied = false;    // its seller may overwrite the original
    bool is_personal = false;  // so `sell` has salted it

    std::string found_at = {};  // empty while it is missing
};

struct StockApi {
    std::string asset;
    std::string name;
    api::ListOfCallRoute routes;  // as they are listed; a server cannot read them
};

// A route that only an earlier listing has. Its licences may still run, and `sell` would not bring it back.
struct EarlierRoute {
    std::string asset;
    std::string name;
    std::string method;

    auto operator<=>(const EarlierRoute&) const = default;
};

struct Stock {
    std::vector<StockFile> files;
    // No file can bring these back, so they are named only if the folder lacks them.
    std::vector<StockApi> lost_apis;
    std::set<EarlierRoute> earlier_routes;
    std::vector<std::string> keyless_orders;    // sealed and still open
    std::vector<std::string> uncounted_meters;  // not closed
};

// It leaves out editions that were stopped, or whose consent was withdrawn.
Result<Stock> load_stock(const Session& session, const SellerLedger& seller);

}  // namespace sanquan::trade
