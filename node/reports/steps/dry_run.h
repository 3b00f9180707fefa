// Tries one operation on a scratch copy of the state, so that no advice disagrees with the rules. Pure.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::steps {

// Whether the rules would carry out the operation if the sender of `now` signed it alone.
bool would_be_done(const ReadView& view, const contracts::Context& now,
                   const wire::Operation& operation);

}  // namespace sanquan::steps
