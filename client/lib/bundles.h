// Many transactions in one HTTP exchange (POST /v1/transactions:bundle). Each keeps its own signatures and outcome.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "client/lib/bulk_submitter.h"

namespace sanquan::client {

// As submit_all, but small transactions that are ready together share a request, which costs both sides much less.
// `connections` still bounds the transactions under way. A node that takes no bundles gets them one by one.
// `next` must not block for long, because tasks that it has already returned may not have been sent yet.
Status submit_bundled(const std::vector<NodeAddress>& nodes, const BulkOptions& options,
                      const std::function<std::optional<SubmitTask>()>& next,
                      const std::function<void(const SubmitResult&)>& done);

// Adds a signed transaction to the body of a bundle.
void append_to_bundle(ByteView transaction, Bytes& bundle);

// The responses that the transactions would have received alone; nothing unless `response` answers exactly these.
std::optional<std::vector<HttpResponse>> split_bundle_answer(const HttpResponse& response,
                                                             const std::vector<TransactionId>& ids);

}  // namespace sanquan::client
