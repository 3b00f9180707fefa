// A call as its user asks for it, on the command line or through the proxy. Any thread.
#pragma once

#include <string>
#include <string_view>

#include "client/cli/shell/command.h"
#include "ledger/codec/calls.pb.h"

namespace sanquan::cli::call {

struct CallRequest {
    std::string method;
    std::string route;
    std::string query;  // with its "?"
    std::string content_type;
    std::string accept;
    std::string body;
    std::string id;  // the user's own, or empty
};

// Printable ASCII, so that it cannot end a header or steer a terminal.
bool is_header_text(std::string_view text);

// Refuses what the seller would refuse, before anything is bought or signed. An empty method becomes the route's.
// kCallRouteUnknown, kMethodNotAllowed, kTooLong, kBadRequest.
Status check_request(const Context& context, const wire::CallOffer& offer, CallRequest& request);

// Splits "ROUTE?QUERY", and percent-encodes what a query may not hold.
void set_target(CallRequest& request, std::string_view target);

}  // namespace sanquan::cli::call
