// What an organisation's team keys began that still acts, and what has ended with a key but can be kept. On the ListThreads.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "node/gateway/access/viewer.h"
#include "node/gateway/http/api_types.h"

namespace sanquan::node {

// With the call's ?key=, only what that key began. kBadRequest, and the errors of ReadableRecords.
Result<boost::json::object> commitments_json(const LedgerService& ledger, const Call& call,
                                             const std::string& party);

}  // namespace sanquan::node
