// The proposal that sets a rule row: who may submit it, whether it can be enacted, and what it writes.
#pragma once

#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/operations_policy.pb.h"

namespace sanquan::contracts {

// Whether the sender is an authority of the one sector to which the row applies.
bool proposes_for_own_sector(const wire::SetRuleRow& change, const ReadView& view,
                             const Context& context);

// The refusals of check_row, kRowsFull and kTooManyPending.
Verdict check_row_change(const wire::SetRuleRow& change, const ReadView& view,
                         const Context& context);

// The new version replaces pending ones that would not begin before it.
std::vector<Fact> enact_row_change(const wire::SetRuleRow& change, const Context& context,
                                   Overlay& overlay);

}  // namespace sanquan::contracts
