// Forwards a browser's request to a seller's delivery service, for `sanquan console`. A browser cannot pin a TLS key.
//
// grammar: GET /sellers/SELLER TARGET, where TARGET is what the service gets and what the buyer signed.
// It holds no keys, and keeps no more of a file in memory than one piece.
#pragma once

#include <string_view>

#include "client/cli/console/node_forwarder.h"
#include "client/support/http/loopback.h"

namespace sanquan::cli {

constexpr std::string_view kSellersPath = "/sellers/";

// `nodes` tell the service's address and TLS key. Nothing in the request can choose another.
void forward_to_seller(const ServerRequest& request, NodeForwarder& nodes,
                       LocalConnection& browser);

}  // namespace sanquan::cli
