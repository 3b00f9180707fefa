// How many members speak for the leading group.
#pragma once

#include <cstdint>

#include "contracts/core/contract.h"
#include "ledger/codec/state_party.pb.h"

namespace sanquan::contracts {

// The most members that a quorum may ask for. Of three or more one may be missing: it would otherwise end governance for ever
// when it loses its keys.
inline std::uint64_t quorum_max(std::uint64_t members) {
    return members > 2 ? members - 1 : members;
}

// Approvals that enact: the rule parameter, but always more than half of the members, and never all of three or more,
// however many have left since it was set.
std::uint64_t governance_quorum(const ReadView& view, const BlockContext& block,
                                const wire::GovernanceRecord& governance);

}  // namespace sanquan::contracts
