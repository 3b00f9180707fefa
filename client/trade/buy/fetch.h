// Downloads a file that the user already has a right to: by an order, a licence, ownership or the open channel.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "client/support/directory.h"
#include "client/trade/buy/order.h"
#include "client/trade/buy/receive.h"

namespace sanquan::trade {

struct FetchOptions : ReceiveOptions {
    std::string what;  // an order, a grant, a listing or an asset
    std::string from;  // the id of who serves it; empty: whom the ledger names
    std::uint32_t edition =
        0;  // 0: the newest that the licence includes, or what a named order delivered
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
    std::uint32_t edition = 0;  // 0 if the asset has none
    // A download under an open order starts the time to complain, even if it fails.
    std::optional<Order> unaccepted;
};

FetchReport fetch(Buyer& buyer, const FetchOptions& options, FetchListener& listener);

// Whether another licence is all that is missing.
bool lacks_licence(Code code);
// Fails as a fetch of the asset would if the user has no right to it at all.
Status check_right_to_download(Buyer& buyer, const std::string& asset);
// Whether the provider has corrected or withdrawn an edition that nobody paid for.
bool is_taken_back(Code code);
// Empty if the asset is not provided to this reader, or if the node does not say.
api::Provision find_provision_of(Buyer& buyer, const std::string& asset);
// The name under which a fetch saves the file unless it is given one. It has no folder and does not begin with a dot.
Result<std::string> find_file_name(Buyer& buyer, const FetchOptions& options);
// The asset of an order, a grant or a listing. Anything else is taken for an asset's code.
Result<std::string> find_asset_of(Buyer& buyer, const std::string& what);

}  // namespace sanquan::trade
