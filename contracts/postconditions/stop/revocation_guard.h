// No office has the last word on a grant, an agreement, a listing or a role that it revokes alone.
#pragma once

#include "contracts/postconditions/passage.h"

namespace sanquan::contracts::stop_door {

// Records such a revocation, so that it can be appealed and undone: kStopRepeated, kMissingField.
Verdict guard_revocations(Passage& passage);

}  // namespace sanquan::contracts::stop_door
