// Walks the rows in the history index, and skips the spans of blocks that have none for the filter. Any thread.
#pragma once

#include "node/index/index_store.h"
#include "node/reports/journal/journal.h"

namespace sanquan::node {

// The store must cover the filter's heights; kCorrupt if a block is missing or damaged.
Status walk_index(const IndexStore& store, const journal::Filter& filter,
                  const journal::Visitor& visit);

}  // namespace sanquan::node
