// Many transactions in one request (POST /v1/transactions:bundle). Each is admitted, charged and answered on its own.
#pragma once

#include <chrono>
#include <optional>
#include <vector>

#include "node/gateway/routes/routes.h"

namespace sanquan::node {

struct BundledTransaction {
    Bytes raw;
    std::optional<TransactionId> id = std::nullopt;
};

// At least one transaction; kUnsupportedMediaType, kTooLong, kBadLength.
Result<std::vector<BundledTransaction>> read_bundle(const Call& call);

// Submits each, and replies with one line for each once the last has its outcome.
void submit_each(const RouteContextPtr& context, const Call& call,
                 std::vector<BundledTransaction> transactions, WaitFor wait,
                 std::chrono::milliseconds timeout, const Reply& reply);

}  // namespace sanquan::node
