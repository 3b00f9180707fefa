// Answers /v1/waiting when it is asked for a page, a search or a filter. List threads.
#pragma once

#include "node/gateway/access/viewer.h"
#include "node/index/indexes.h"
#include "node/reports/journal/journal.h"
#include "node/reports/reports.h"

namespace sanquan::node {

bool asks_for_task_page(const Call& call);

// kBadRequest, and kTooLong when the state is larger than one request may read.
Result<Answer> task_answer(const LedgerService& ledger, Indexes& indexes, const Call& call,
                           const Viewer& viewer, const reports::Options& options);

}  // namespace sanquan::node
