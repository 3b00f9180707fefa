// Computes how many members of the leading group must approve a decision.
//
// Example: with 5 members the quorum is 3 or 4. A parameter of 2 counts as 3, and one of 5 as 4.
#pragma once

#include <cstdint>

#include "contracts/core/contract.h"
#include "ledger/codec/state_party.pb.h"

namespace sanquan::contracts {

// The highest quorum allowed. A group of three or more never needs all its members, because one
// member that lost its keys would otherwise block governance for ever.
inline std::uint64_t quorum_max(std::uint64_t members) {
    return members > 2 ? members - 1 : members;
}

// The quorum in force: the parameter, raised to a majority of the present members and capped at
// quorum_max().
std::uint64_t governance_quorum(const ReadView& view, const BlockContext& block,
                                const wire::GovernanceRecord& governance);

}  // namespace sanquan::contracts
