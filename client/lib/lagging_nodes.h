// Keeps a node that lacks blocks from answering as if it had them. Such a node, for instance an archive that was just
// restored, gives short statements and does not find acknowledged transactions.
//
// A refusal names no height, and a table names only the end of its period, so these functions ask /v1/status.
// They block in the caller's thread.
#pragma once

#include <chrono>
#include <vector>

#include "client/lib/http_client.h"
#include "ledger/base/result.h"

namespace sanquan::client {

// Whether the node says that one with more history would answer otherwise.
bool lacks_history(const HttpResponse& response);

// As HttpClient::request, but with 503 NODE_BEHIND where a node that knows itself far behind would end a table early,
// or would not find a transaction.
Result<HttpResponse> ask_unless_behind(HttpClient& node, const HttpRequest& request,
                                       std::chrono::milliseconds timeout,
                                       std::chrono::milliseconds connect_timeout = kConnectTimeout);

struct HistoryAnswer {
    HttpResponse response;
    const HttpClient* level_node = nullptr;  // who answered, if later requests may go there too
};

// After `pruned` has answered `partial`: the whole answer of the first of `others` that has reached the height of `pruned`,
// for which it gets a few seconds. Otherwise it is `partial`, and a refusal then names the node that lags.
Result<HistoryAnswer> ask_for_history(HttpClient& pruned, HttpResponse partial,
                                      std::vector<HttpClient*> others, const HttpRequest& request,
                                      std::chrono::milliseconds timeout);

// Whether this is such a refusal, which may pass by itself.
bool awaits_lagging_node(const Error& error);

// Whether `node` stays below a height that more than a third of `validators` have reached.
bool stays_behind(HttpClient& node, std::vector<HttpClient>& validators);

}  // namespace sanquan::client
