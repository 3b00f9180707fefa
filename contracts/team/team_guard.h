// Holds the team keys that signed (Context::team_keys) to their powers and daily sums.
//
// The registry asks before and after every operation, also inside a draft. Pure.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts {

// Whether the operation only revokes the key that signs it, which needs no power.
bool gives_up_key(const wire::Operation& operation, ByteView key_id);

// kKeyLacksPower, and kKeyRevoked for an earlier signer of a draft.
Verdict check_team_powers(const wire::Operation& operation, const Context& context,
                          const ReadView& view);

// Counts what has left the balances since `start` against each key's daily sum: kDailySumExceeded.
Verdict charge_team_keys(const Context& context, Overlay& overlay, Overlay::Position start);

// Remembers the sender's team keys with a draft or a meter, which takes effect after this transaction.
void note_team_signers(const wire::Operation& operation, const Outcome& outcome,
                       const Context& context, Overlay& overlay);

}  // namespace sanquan::contracts
