// Tracks what members owe after a mistaken credit. A correction takes back at most the member's
// balance, and the rest becomes a debt. A withdrawal must leave enough to cover the debt until it
// is settled, or the correction is overruled. The debt is recorded by currency, so it survives a
// change of bank. Pure.
//
// Example: a bank credits 1,000 fen by mistake, and the member spends 700. The correction takes 300
// and leaves a debt of 700. If the member then earns 900, it can withdraw 200.
#pragma once

#include <string>

#include "contracts/core/contract.h"
#include "ledger/base/amount.h"
#include "ledger/codec/bank.pb.h"

namespace sanquan::contracts {

// The correction's sum, less what it has taken so far.
Amount untaken(const wire::CorrectionRecord& correction);

// The member can have one more unsettled correction: kDebtToBank.
Verdict require_room_for_debt(const ReadView& view, const std::string& member,
                              const std::string& currency);

// Brings the member's debt in line with a correction that has just been stored.
void note_debt(Overlay& overlay, const std::string& id, const wire::CorrectionRecord& correction);

}  // namespace sanquan::contracts
