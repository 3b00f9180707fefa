// Where an asset went, who holds it and what it earned: the answer behind /v1/assets/{code}/trace. On a list thread.
#pragma once

#include "node/gateway/access/viewer.h"
#include "node/index/history_index.h"
#include "node/index/subject_index.h"

namespace sanquan::node {

// `all` is the unfiltered journal. The codes of readable_asset.
Result<Answer> trace_answer(const LedgerService& ledger, const HistoryIndex& all,
                            SubjectIndex& subjects, const Call& call, const MaybeViewer& viewer);

}  // namespace sanquan::node
