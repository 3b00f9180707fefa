// No office has the last word on a grant, an agreement, a listing or a role that it revokes alone.
#pragma once

#include "contracts/postconditions/write_set.h"

namespace sanquan::contracts::stop_postcondition {

// Records such a revocation, so that it can be appealed and undone: kStopRepeated, kMissingField.
Verdict guard_revocations(WriteSet& writes);

}  // namespace sanquan::contracts::stop_postcondition
