// The grants of an asset for a reader who does not see all of them.
//
// SECURITY: the pages of the asset's grant index fill up with other parties' grants, so their numbers cannot be this reader's
// cursors. Its cursor is the id of its own last grant. Runs on the ListThreads.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "ledger/state/read_view.h"
#include "node/gateway/http/api_types.h"

namespace sanquan::node {

class SubjectIndex;

struct OwnGrants {
    static constexpr std::size_t kPageMax = 480;

    std::vector<std::string> ids;  // newest first
    std::string next_cursor;       // empty: this was the last page
};

// The grants after ?cursor= that name `organisation`, or with ?holder= those that it holds.
// kBadRequest (cursor), and what HiddenWork returns.
Result<OwnGrants> find_own_grants(const ReadView& now, SubjectIndex& subjects, const Call& call,
                                  const std::string& asset, const std::string& organisation);

}  // namespace sanquan::node
