// Tries the routes of an API before the offices are asked, as `sanquan serve` would call them. Blocks; one thread.
//
// SECURITY: it sends only GET and HEAD, only to the seller's own URL, and invents no value for a GET. No finding stops a sale.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "client/support/http/curl.h"
#include "client/trade/sell/sale.h"

namespace sanquan::trade {

using ProbeSender = std::function<Result<OriginAnswer>(const CurlRequest&)>;
// kTooLong, kTimeout, kCallFailed for an answer that broke off, or what Curl says.
Result<OriginAnswer> send_probe(const CurlRequest& request);

// Adds to `sale.findings`. It begins no request after half a minute.
void probe_routes(const Session& session, const SellingParty& party, Sale& sale,
                  const ProbeSender& send = send_probe);

}  // namespace sanquan::trade
