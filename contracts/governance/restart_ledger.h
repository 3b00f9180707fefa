// Whose word restarts a halted ledger. The node asks before it executes blocks that an order alone makes final. Pure.
#pragma once

#include <set>
#include <string>

#include "contracts/core/contract.h"

namespace sanquan::contracts {

// Whether as many of `signers` are members of the leading group as enact a proposal; kTooFewMembers.
Verdict check_members(const std::set<std::string>& signers, const ReadView& view,
                      const BlockContext& block);

}  // namespace sanquan::contracts
