// Tells a client that an answer would be another on a node with the whole history.
//
// Released clients read a 404 as "not final yet", so such an answer keeps its status and gains `history_from`. Newer
// clients then go on to an archive node. Released clients would also repeat a request for ever after a code that they do
// not know. A refusal for lost blocks therefore keeps its code, and gains `history_lost`.
#pragma once

#include <boost/json/object.hpp>

#include "node/gateway/http/api_types.h"
#include "node/ledger_service.h"

namespace sanquan::node {

// Adds `history_from` if this node lacks its first blocks, and `history_lost` if they are recorded as lost.
void add_history_gap(const LedgerService& ledger, boost::json::object& body);

// The problem for a read that failed, with the gap where that may be the cause.
Answer read_problem(const LedgerService& ledger, const Call& call, Error error);

// The member `history` of /v1/status.
boost::json::object history_json(const HistoryStatus& history);

}  // namespace sanquan::node
