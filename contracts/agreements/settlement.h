// Settles an agreement: each licence is ordered, delivered, accepted and settled in the name of its parties.
// These are the market's own operations, so an agreement meets every rule that an order meets. Pure.
#pragma once

#include <functional>

#include "contracts/core/contract.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts {

// Executes one operation on the overlay. The journal passes one that also makes a row.
using StepRunner = std::function<Verdict(const wire::Operation&, const Context&)>;

// Puts `agreement` in force without storing it. After a refusal, the caller discards the overlay.
Verdict settle_legs(wire::AgreementRecord& agreement, const Context& context, Overlay& overlay,
                    const StepRunner& run);

}  // namespace sanquan::contracts
