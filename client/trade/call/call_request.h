// A call as its user asks for it, on the command line or through the proxy. Any thread.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "client/lib/call_headers.h"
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
    std::string id;                    // the user's own, or empty
    std::string values = {};           // of the path's parameters, as "/VALUE/VALUE"
    client::CallHeaders headers = {};  // only those of kPassedRequestHeaders
    std::string link_base = {};        // the proxy's address, without a final slash
    bool was_received = false;         // under this id, by the proxy but not by its program
};

// Equal for requests that ask for the same. Profiles keep it for cut calls, so it must not change between releases.
std::uint64_t digest_of_request(const CallRequest& request);

// Refuses what the seller would refuse, before anything is bought or signed. An empty method becomes the route's.
// kCallRouteUnknown, kMethodNotAllowed, kTooLong, kBadRequest.
Status check_request(const Language& language, const wire::CallOffer& offer, CallRequest& request);

// Splits "ROUTE/VALUE?QUERY", and percent-encodes what a target may not hold.
void set_target(CallRequest& request, std::string_view target);

}  // namespace sanquan::trade
