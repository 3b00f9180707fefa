#include "contracts/parties/group_quorum.h"

#include <algorithm>

#include "contracts/core/rules.h"

namespace sanquan::contracts {

std::uint64_t governance_quorum(const ReadView& view, const BlockContext& block,
                                const wire::GovernanceRecord& governance) {
    const auto members = static_cast<std::uint64_t>(governance.members_size());
    return std::clamp(
        parameter(view, block.chain.profile, block.height, Parameter::kGovernanceQuorum).value,
        members / 2 + 1, quorum_max(members));
}

}  // namespace sanquan::contracts
