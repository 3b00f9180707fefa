// Decides which power an employee's key needs for an operation. Buyers, sellers and offices send
// many of the same operations, so the answer depends on the organisation's side of the deal. A key
// that may only buy thus cannot cancel a sale, and an exchange's key that may only sell cannot
// approve a listing. Pure.
#pragma once

#include "contracts/parties/powers.h"

namespace sanquan::contracts {

// Returns those of listed_powers() that match the side of `party`, or kAdminister if none does. A
// missing record excludes no power, because the contract refuses the operation anyway.
Powers needed_powers(const wire::Operation& operation, const std::string& party,
                     const std::string& sender, const ReadView& view, Height height);

}  // namespace sanquan::contracts
