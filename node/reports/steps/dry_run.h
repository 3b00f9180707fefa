// Tries one operation on a scratch copy of the state, so that no advice disagrees with the rules. Pure.
#pragma once

#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/state/overlay.h"

namespace sanquan::steps {

// Whether the rules would carry out the operation if the sender of `now` signed it alone.
bool would_be_done(const ReadView& view, const contracts::Context& now,
                   const wire::Operation& operation);

// Runs an operation that the first of `signers` sends. Keeps the writes of an accepted one, and puts what it created into `subject`.
contracts::Verdict carry_out(Overlay& scratch, const contracts::Context& now,
                             const std::vector<std::string>& signers,
                             const wire::Operation& operation, std::string* subject = nullptr);

}  // namespace sanquan::steps
