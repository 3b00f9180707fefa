// Narrows the scans of `waiting` and `due` to the records that can cause a task. Called by the gateway; pure.
#pragma once

#include <string>
#include <vector>

#include "node/reports/reports.h"
#include "node/reports/subjects/lists.h"

namespace sanquan::reports::subjects {

// A source that gives the same tasks as `whole` for the party of `options`, or for everybody if it names none.
// `read` must have at least the entries of that state. Passes on the errors of both.
Result<Source> narrow(const Source& whole, const Options& options, const ReadEntries& read);

// A source that has only the grants and the delivered orders of these assets, which is all that `owed_deletions` needs.
Result<Source> narrow_to_holders(const Source& whole, const std::vector<std::string>& assets,
                                 const ReadEntries& read);

}  // namespace sanquan::reports::subjects
