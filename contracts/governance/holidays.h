// The proposal that carries a year's holidays. It sets the rows that one proposal for each entry would set. Pure.
#pragma once

#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/operations_policy.pb.h"

namespace sanquan::contracts {

// kProposalShape, kTooLong, and the refusals of check_row_change.
Verdict check_holidays(const wire::SetHolidays& change, const ReadView& view,
                       const Context& context);

std::vector<Fact> enact_holidays(const wire::SetHolidays& change, const Context& context,
                                 Overlay& overlay);

}  // namespace sanquan::contracts
