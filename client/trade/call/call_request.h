// A call as its user asks for it, on the command line or through the proxy. Any thread.
#pragma once

#include <string>
#include <string_view>

#include "client/support/language.h"
#include "ledger/base/result.h"
#include "ledger/codec/calls.pb.h"

namespace sanquan::trade {

struct CallRequest {
    std::string method;
    std::string route;
    std::string query;  // with its "?"
    std::string content_type;
    std::string accept;
    std::string body;
    std::string id;  // the user's own, or empty
};

// Refuses what the seller would refuse, before anything is bought or signed. An empty method becomes the route's.
// kCallRouteUnknown, kMethodNotAllowed, kTooLong, kBadRequest.
Status check_request(const Language& language, const wire::CallOffer& offer, CallRequest& request);

// Splits "ROUTE?QUERY", and percent-encodes what a query may not hold.
void set_target(CallRequest& request, std::string_view target);

}  // namespace sanquan::trade
