// Spares the reports about money the orders that have ended. Called by the gateway; pure.
#pragma once

#include <set>

#include "node/reports/source.h"
#include "node/reports/subjects/lists.h"

namespace sanquan::reports::subjects {

// A source whose scan of the orders may leave out settled and refunded ones. `whole` and `read` must outlive it.
// If `read` knows a later state than `whole`, `changed` has the keys of the orders that were written in between.
Source with_open_orders(const Source& whole, const ReadEntries& read, std::set<Bytes> changed);

}  // namespace sanquan::reports::subjects
