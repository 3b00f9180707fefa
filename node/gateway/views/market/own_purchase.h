// What a purchase without a reference of its own must do, so that nobody pays twice for one asset by accident.
//
// It reads only the state, so a node without a journal answers too. Runs on the ListThreads.
#pragma once

#include <string>

#include "node/gateway/http/api_types.h"
#include "node/index/subject_index.h"
#include "node/ledger_service.h"

namespace sanquan::node {

// The answer of /v1/market/listings/{id}/purchase. kNotFound; what find_agreed_price returns;
// kMissingField if the buyer has too many orders to look through.
Result<Answer> show_own_purchase(const LedgerService& ledger, SubjectIndex& index, const Call& call,
                                 const std::string& buyer);

}  // namespace sanquan::node
