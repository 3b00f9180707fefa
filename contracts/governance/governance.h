// The leading group: proposals, votes, and what they enact.
#pragma once

#include "contracts/core/contract.h"
#include "contracts/parties/group_quorum.h"
#include "ledger/codec/operations_party.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/block.h"

namespace sanquan::contracts {

// The group with the keys that are live in that block, as a validator set names it.
LeadingGroup leading_group(const ReadView& view, const BlockContext& block);

// How many of `organisations` are members now: a member that left counts no more.
std::uint64_t count_members(const wire::GovernanceRecord& governance,
                            const google::protobuf::RepeatedPtrField<std::string>& organisations);

// Whether the member was given keys on evidence at `since` or later: whoever stole the old ones may have spoken for it.
bool has_new_keys(const ReadView& view, const std::string& member, std::uint64_t since_ms);

// Whether the proposal's action could be enacted in this block: codes of check_grant and
// check_revocation, of nodes.h, and kParameterUnknown, kParameterOutOfBounds, kActivationTooEarly,
// kTooManyPending, kQuorumUnreachable.
Verdict check_action(const wire::SubmitProposal& proposal, const ReadView& view,
                     const Context& context);

// The height that the change names. From rules version 2, 0 means as soon as the delay allows.
Height activation_of(const wire::SetRuleParameter& change, const ReadView& view,
                     const Context& context);

// Whether a withdrawal means this version.
inline bool names_version(const wire::SetRuleParameter& change,
                          const wire::ParameterVersion& version) {
    return version.value() == change.value() &&
           version.activation_height() == change.activation_height();
}

}  // namespace sanquan::contracts
