// Keeps the records from which rights/clock.h works out the time that a paid licence has gained.
#pragma once

#include "contracts/doors/passage.h"

namespace sanquan::contracts::stop_door {

// Records the stops that the operation began, changed or ended. It never refuses.
Verdict keep_clocks(Passage& passage);

}  // namespace sanquan::contracts::stop_door
