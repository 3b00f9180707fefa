// What the seller's service sees of a call, and what the buyer sees of the answer. Stateless; any thread.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "client/lib/call_protocol.h"
#include "client/seller/calls/served_api.h"

namespace sanquan::seller {

// What a request asks for besides its target and body. All is empty for a buyer of the first protocol.
struct BuyerWishes {
    bool takes_headers = false;
    HeaderList headers = {};  // for the service
    std::string link_base = {};
};

// kBadRequest.
Result<BuyerWishes> read_wishes(const ServerRequest& request);

// The route's path with the buyer's values and query. kCallRouteUnknown, kMethodNotAllowed, kBadRequest.
Result<std::string> origin_target(const ServedApi& api, std::string_view method,
                                  const client::CallText& call);

struct RelayedCall {
    const ServedApi& api;
    const ServerRequest& request;
    const BuyerWishes& wishes;
    std::string_view target;      // at the service
    std::string_view route = {};  // as the buyer wrote it
};

std::string origin_request(const RelayedCall& call, std::string_view buyer,
                           std::string_view idempotency_key);

// Where to ask instead, if the service only wants a final slash more or less, as FastAPI and Django do.
std::optional<std::string> corrected_target(const RelayedCall& call, const OriginAnswer& answer);

// Leaves only what the buyer may see, and gives a marked failure the status 422. kCallFailed if nothing is left.
Status prepare_answer(const RelayedCall& call, OriginAnswer& answer);

// Undoes a compression that the buyer did not ask for. kCallFailed.
Status fit_coding(const BuyerWishes& wishes, OriginAnswer& answer);

}  // namespace sanquan::seller
