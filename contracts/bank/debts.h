// What a correction could not take is the member's debt. That much cannot leave the ledger until the debt is settled, or the
// correction is overruled. The debt is owed to the currency's custody, so it outlives the bank. Pure.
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
