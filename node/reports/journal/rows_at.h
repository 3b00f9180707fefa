// Looks up rows of the journal by their ids. Pure.
#pragma once

#include <set>
#include <vector>

#include "node/reports/journal/journal.h"

namespace sanquan::journal {

// Those that exist, in ledger order; the errors of a walk.
Result<std::vector<Row>> rows_at(const Journal& rows, const std::set<Place>& places);

}  // namespace sanquan::journal
