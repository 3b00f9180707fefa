// The postconditions, which the registry checks after every accepted operation from rules version 3
// on (README.md). Each looks for one kind of effect in the records that were written, whichever
// operation wrote them. It may refuse, which undoes the operation, or write further records.
//
// The comment on each function names the effect that it checks.
#pragma once

#include "contracts/core/explain.h"
#include "contracts/postconditions/write_set.h"

namespace sanquan::contracts {

// Who may hold an office, sit on a panel, make a statement or answer for an asset.
Verdict check_office_postcondition(WriteSet& writes);
// Content changes or appears again.
Verdict check_content_postcondition(WriteSet& writes);
// Data is given without an order. From rules version 4 on.
Verdict check_giving_postcondition(WriteSet& writes);
// Ownership changes.
Verdict check_ownership_postcondition(WriteSet& writes);
// Trade or use is stopped.
Verdict check_stop_postcondition(WriteSet& writes);
// A right is given or used.
Verdict check_right_postcondition(WriteSet& writes);
// Money enters or leaves an escrow, or pays for a use.
Verdict check_payment_postcondition(WriteSet& writes);
// A statement is made, or something is recorded that statements are compared with.
Verdict check_substance_postcondition(WriteSet& writes);

}  // namespace sanquan::contracts
