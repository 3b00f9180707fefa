// Under rules version 3, a meter pays those who own the data on the day of the claim. Pure.
//
// Example: a meter is opened on day 1, the asset is sold on day 2, and calls for 100 fen are
// claimed on day 3. If the owners' share is 10%, the new owner gets those 10 fen.
#pragma once

#include "contracts/core/contract.h"
#include "contracts/rights/revenue/payout.h"
#include "ledger/base/amount.h"
#include "ledger/codec/calls.pb.h"

namespace sanquan::contracts {

// Refuses with the codes of check_payout.
Verdict check_claim_before_4(const ReadView& view, const Context& context,
                             const wire::MeterRecord& meter);

// Returns what each payee gets of `sum`.
PayoutParts meter_parts_before_4(const ReadView& view, const Context& context,
                                 const wire::MeterRecord& meter, Amount sum);

}  // namespace sanquan::contracts
