// Holds the team keys that signed (Context::team_keys) to their powers and daily sums.
//
// The registry asks before and after every operation, also inside a draft. Pure.
#pragma once

#include "contracts/core/contract.h"
#include "contracts/doors/passage.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts {

// Whether the operation only revokes the key that signs it, which needs no power.
bool gives_up_key(const wire::Operation& operation, ByteView key_id);

// kKeyLacksPower, and kKeyRevoked for an earlier signer of a draft.
Verdict check_team_powers(const wire::Operation& operation, const Context& context,
                          const ReadView& view);

// Judges what was written since `start`: its effects (effects.h), and what will act later (commitment_kinds.h).
// kKeyLacksPower, kDailySumExceeded, kEndedWithKey.
Verdict pass_team_guard(Passage& passage, Overlay::Position start);

}  // namespace sanquan::contracts
