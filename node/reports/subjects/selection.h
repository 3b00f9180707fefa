// Narrows the scans of `waiting` and `due` to the records that can cause a task. Called by the gateway; pure.
#pragma once

#include "node/reports/reports.h"
#include "node/reports/subjects/lists.h"

namespace sanquan::reports::subjects {

// A source that gives the same tasks as `whole` for the party of `options`, or for everybody if it names none.
// `read` must have at least the entries of that state. Passes on the errors of both.
Result<Source> narrow(const Source& whole, const Options& options, const ReadEntries& read);

}  // namespace sanquan::reports::subjects
