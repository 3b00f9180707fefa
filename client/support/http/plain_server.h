// A small server without TLS, for an operator's probes and metrics. One thread of its own runs the connections and the handler.
#pragma once

#include <functional>
#include <thread>

#include "client/lib/host_port.h"
#include "client/support/http/server.h"
#include "ledger/base/result.h"

namespace sanquan::inline support {

// It serves until the returned thread is destroyed. Answers are not streamed. kAddressInUse.
Result<std::jthread> start_plain_server(
    const client::HostPort& place, std::function<ServerResponse(const ServerRequest&)> handler);

}  // namespace sanquan::inline support
