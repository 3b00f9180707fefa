// Recognises the answers of a node that lacks blocks which the ledger records as lost (docs/operate/history.md).
#pragma once

#include <string>

#include "client/lib/http_client.h"

namespace sanquan::client {

// No text in a JSON string holds these bare quotes.
inline bool names_loss(const HttpResponse& response) {
    return response.body.find(R"("history_lost":)") != std::string::npos;
}

// Whether a read failed for want of old blocks, be they pruned or lost.
inline bool is_history_missing(const Error& error) {
    return error.code == Code::kHistoryPruned || error.code == Code::kHistoryLost;
}

}  // namespace sanquan::client
