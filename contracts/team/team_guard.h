// Holds the team keys that signed (Context::team_keys) to their powers and daily sums.
//
// The registry asks before and after every operation, also inside a draft. Pure.
//
// Example: a key has a daily sum of 5,000 yuan, and has spent 4,200 today. It can pay 800.00 more,
// but 800.01 is refused with kDailySumExceeded. The count restarts at midnight in China.
#pragma once

#include "contracts/core/contract.h"
#include "contracts/postconditions/write_set.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts {

// Whether the operation only revokes the key that signs it, which needs no power.
bool gives_up_key(const wire::Operation& operation, ByteView key_id);

// kKeyLacksPower, and kKeyRevoked for an earlier signer of a draft.
Verdict check_team_powers(const wire::Operation& operation, const Context& context,
                          const ReadView& view);

// Judges what was written since `start`: its effects (effects.h), and what will act later (commitment_kinds.h).
// kKeyLacksPower, kDailySumExceeded, kEndedWithKey.
Verdict pass_team_guard(WriteSet& writes, Overlay::Position start);

}  // namespace sanquan::contracts
