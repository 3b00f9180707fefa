// Executes a finalized block once more, outside the executor.
#pragma once

#include "contracts/apply_block.h"
#include "ledger/model/block.h"
#include "ledger/store/state_store.h"

namespace sanquan::node {

// `before` is the state after its parent. Fails only if a transaction cannot be decoded.
Result<contracts::BlockResult> execute_again(const Chain& chain, const Block& block,
                                             const ReadView& before);

// Executes the next block on a second state, and returns its receipts. kStateMismatch, kRulesUnknown, kIo.
Result<std::vector<Bytes>> commit_again(const Chain& chain, const Block& block, StateStore& state);

}  // namespace sanquan::node
