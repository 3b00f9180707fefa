// Gives a report its records and its reader's rights. One per request, on the request's thread.
#pragma once

#include "node/gateway/access/viewer.h"
#include "node/reports/source.h"

namespace sanquan::node {

// SECURITY: `now` is the present state, so that a past height does not bring back a lost right.
// Both arguments must outlive the reader.
reports::Reader make_reader(const StateSnapshot& now, const Viewer& viewer);

// Visits the records under `prefix` as they stood in `past`; `all` is the unfiltered journal.
// kTooLong when the request's allowance runs out, and the errors of history and journal.
Status scan_records(const LedgerService& ledger, const journal::Journal& all, const PastState& past,
                    ByteView prefix, const reports::RecordVisitor& visit);

}  // namespace sanquan::node
