// Who may read a statement: supervisors, and those whom its form admits.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/state_policy.pb.h"
#include "node/gateway/access/viewer.h"

namespace sanquan::node {

// For asking the rules about roles and rows. It lacks the chain's id and hash, so it cannot check an operation.
contracts::Context next_block_context(const StateSnapshot& state);
// The context for asking the rules what the viewer may do. The viewer must outlive it.
contracts::Context asked_by(const contracts::Context& now, const Viewer& viewer);

bool sees_statement(const StateSnapshot& state, const wire::StatementRecord& statement,
                    const MaybeViewer& viewer);

}  // namespace sanquan::node
