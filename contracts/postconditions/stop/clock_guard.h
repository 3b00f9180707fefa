// Records when stops begin and end. A paid licence is extended by the time for which a stop barred
// its use, and rights/stops/clock.h computes that extension from these records.
#pragma once

#include "contracts/postconditions/write_set.h"

namespace sanquan::contracts::stop_postcondition {

// Records the stops that the operation began, changed or ended. It never refuses.
Verdict keep_clocks(WriteSet& writes);

}  // namespace sanquan::contracts::stop_postcondition
