// The doors of rules version 3. Each guards one effect, whichever operation has it (README.md).
#pragma once

#include "contracts/core/explain.h"
#include "contracts/doors/passage.h"

namespace sanquan::contracts {

// Who may hold an office, sit on a panel, make a statement or answer for an asset.
Verdict pass_office_door(Passage& passage);
// Content changes or appears again.
Verdict pass_content_door(Passage& passage);
// Data is given without an order. From rules version 4 on.
Verdict pass_giving_door(Passage& passage);
// Ownership changes.
Verdict pass_ownership_door(Passage& passage);
// Trade or use is stopped.
Verdict pass_stop_door(Passage& passage);
// A right is given or used.
Verdict pass_right_door(Passage& passage);
// Money enters or leaves an escrow, or pays for a use.
Verdict pass_payment_door(Passage& passage);
// A statement is made, or something is recorded that statements are compared with.
Verdict pass_substance_door(Passage& passage);

}  // namespace sanquan::contracts
