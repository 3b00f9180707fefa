// The shop: the listings that can be ordered now, filtered and sorted. Gateway threads.
#pragma once

#include "node/gateway/access/viewer.h"
#include "node/index/indexes.h"

namespace sanquan::node {

// kBadRequest, and what the indexes return.
Result<Answer> shop_page(const LedgerService& ledger, Indexes& indexes, const Call& call,
                         const MaybeViewer& viewer);

}  // namespace sanquan::node
