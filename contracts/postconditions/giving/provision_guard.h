// Checks what the forms of contracts/rows/provision_6.def cannot express.
#pragma once

#include "contracts/postconditions/write_set.h"

namespace sanquan::contracts::giving_postcondition {

Verdict guard_provisions(WriteSet& writes);

}  // namespace sanquan::contracts::giving_postcondition
