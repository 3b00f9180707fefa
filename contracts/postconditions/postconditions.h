// The postconditions, which the registry checks after every accepted operation from rules version 3
// on (README.md). Each looks for one kind of effect in the records that were written, whichever
// operation wrote them. It may refuse, which undoes the operation, or write further records.
//
// The comment on each function names the effect that it checks.
#pragma once

#include "contracts/core/explain.h"
#include "contracts/postconditions/passage.h"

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
