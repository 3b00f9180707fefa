// A statement on the form "equivocation" proves itself: it holds two contradicting messages that one validator signed, as
// a node logs them. A sanction can then cite it. The registry calls this after every accepted statement. Pure.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts {

// Passes any other operation; kEquivocationUnproven.
Verdict check_equivocation(const wire::Operation& operation, const Context& context,
                           const ReadView& view);

}  // namespace sanquan::contracts
