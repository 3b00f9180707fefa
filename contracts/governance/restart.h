// A halted ledger is started again: the leading group names the next validators in a block that nobody votes on (D7).
//
// So many validators have lost their vote logs that the others are no quorum, and those may never vote in this epoch again.
// The block holds one transaction, of the members of the leading group, with one operation, RestartLedger; all else of it
// follows from its parent, so that everybody makes and accepts the same block. Called by the executor; pure.
#pragma once

#include <span>

#include "contracts/core/block_context.h"
#include "ledger/model/block.h"
#include "ledger/model/transaction.h"
#include "ledger/state/read_view.h"

namespace sanquan::contracts {

// The order that makes a block with these transactions a restart, or nullptr. Other blocks never hold one: admission keeps it
// out of them.
const wire::RestartLedger* restart_order(std::span<const Transaction* const> transactions);

// Whether that is the receipt of an order which the rules let pass; else the code of their refusal, with its facts.
Status check_accepted(ByteView receipt);

// The epoch that `restart`, in that block, begins on the state `view`. Its nodes exist and have vote keys.
ValidatorSet restarted_validators(const wire::RestartLedger& restart, const ReadView& view,
                                  const BlockContext& block);

// Where the transactions of a block stand.
BlockContext context_of(const ReadView& parent, const Chain& chain, const BlockHeader& header,
                        std::span<const Transaction* const> transactions);

}  // namespace sanquan::contracts
