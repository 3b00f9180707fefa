// Checks what the forms of contracts/rows/provision_6.def cannot express.
#pragma once

#include "contracts/postconditions/passage.h"

namespace sanquan::contracts::giving_door {

Verdict guard_provisions(Passage& passage);

}  // namespace sanquan::contracts::giving_door
