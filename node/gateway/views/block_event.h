// A finalized block as a server-sent event.
//
// Each event names transactions, codes, rules and subjects, which everyone may see; facts with
// prices and parties stay behind GET /v1/transactions/{id}.
#pragma once

#include <string>

#include "node/ledger_service.h"

namespace sanquan::node {

// The event of one block as its lines, ending with an empty one; kNotFound, kCorrupt.
Result<std::string> block_event(const LedgerService& ledger, Height height);

}  // namespace sanquan::node
