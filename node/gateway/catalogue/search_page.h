// Turns a request for assets into a search, and its hits into a page. Gateway threads.
#pragma once

#include "node/gateway/access/viewer.h"
#include "node/index/indexes.h"

namespace sanquan::node {

// Whether the request needs the index. The plain list serves the others.
bool is_search(const Call& call);

// All assets that the viewer may list and that match ?q=, in code order. With the shop's ?way=, also those on application.
// Fails as search_page does.
Result<SearchResult> find_all_assets(SearchIndex& index, const Call& call,
                                     const MaybeViewer& viewer);

// kBadRequest, and what the indexes return.
Result<Answer> search_page(const LedgerService& ledger, Indexes& indexes, const Call& call,
                           const MaybeViewer& viewer);

}  // namespace sanquan::node
