// Downloads a file that the user already has a right to: by an order, a licence, ownership or the open channel.
#pragma once

#include <optional>
#include <string>

#include "client/support/directory.h"
#include "client/trade/buy/order.h"
#include "client/trade/buy/receive.h"

namespace sanquan::trade {

struct FetchOptions : ReceiveOptions {
    std::string what;  // an order, a grant, a listing or an asset
    std::string from;  // the id of who serves it; empty: whom the ledger names
    // For the use that a counted or paid licence needs.
    std::optional<TypedMoney> pay;
    std::optional<TypedMoney> max_price;
    std::string purpose;
    std::string recipient;
    std::string spatial;
};

class FetchListener {
  public:
    virtual ~FetchListener() = default;

    // The download needs this use. A failure declines, and ends the fetch with that error.
    virtual Status confirm_use(const wire::RecordUse& use) = 0;
};

struct FetchReport {
    Status outcome;
    client::Download what;
    Bytes content;
    // A download under an open order starts the time to complain, even if it fails.
    std::optional<Order> unaccepted;
};

FetchReport fetch(Buyer& buyer, const FetchOptions& options, FetchListener& listener);

}  // namespace sanquan::trade
