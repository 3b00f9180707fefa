#include "contracts/governance/governance.h"

#include <algorithm>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/governance/holidays.h"
#include "contracts/governance/nodes.h"
#include "contracts/governance/upgrade_rules.h"
#include "contracts/parties/key_records.h"
#include "contracts/parties/roles.h"
#include "contracts/policy/row_changes.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

constexpr int kPendingVersionsMax = 8;

// A quorum is more than half of the members, and can be reached.
Verdict check_quorum(std::uint64_t quorum, const ReadView& view) {
    const auto governance = load_existing<wire::GovernanceRecord>(view, keys::governance());
    const auto members = static_cast<std::uint64_t>(governance.members_size());
    if (quorum <= quorum_max(members) && 2 * quorum > members) {
        return kPass;
    }
    return refuse(Code::kQuorumUnreachable, {fact("quorum", quorum), fact("members", members)},
                  {fact("quorum_above", members / 2), fact("quorum_at_most", quorum_max(members))});
}

Verdict check_withdrawal(const wire::SetRuleParameter& change, const ReadView& view,
                         const Context& context) {
    const auto record = load<wire::ParameterRecord>(view, keys::parameter(change.name()))
                            .value_or(wire::ParameterRecord());
    std::vector<Fact> pending;
    for (const wire::ParameterVersion& version : record.versions()) {
        if (version.activation_height() <= context.height.value) {
            continue;
        }
        if (names_version(change, version)) {
            return kPass;
        }
        pending.push_back(
            fact("pending", std::to_string(version.value())
                                .append(" at height ")
                                .append(std::to_string(version.activation_height()))));
    }
    return refuse(
        Code::kVersionNotPending,
        {fact("value", change.value()), fact("activation_height", change.activation_height())},
        std::move(pending));
}

Verdict check_parameter(const wire::SetRuleParameter& change, const ReadView& view,
                        const Context& context) {
    const auto which = find_parameter(change.name(), context.rules);
    if (!which) {
        return refuse(Code::kParameterUnknown, {fact("parameter", change.name())});
    }
    if (change.withdraw()) {
        return check_withdrawal(change, view, context);
    }
    const ParameterInfo& bounds = info(*which);
    // A block that has not been made cannot be lost.
    const std::uint64_t most =
        *which == Parameter::kHistoryFirstBlock ? context.height.value : bounds.most;
    if (change.value() < bounds.least || change.value() > most) {
        return refuse(Code::kParameterOutOfBounds, {fact("value", change.value())},
                      {fact("at_least", bounds.least), fact("at_most", most)});
    }
    const std::uint64_t delay = parameter(view, context, Parameter::kActivationDelayBlocks);
    const std::uint64_t begins = activation_of(change, view, context).value;
    // Subtracted, not added: the height that was asked for may be the largest number.
    if (begins <= context.height.value || begins - context.height.value < delay) {
        return refuse(Code::kActivationTooEarly,
                      {fact("activation_height", change.activation_height()),
                       fact("height", context.height.value)},
                      {fact("activation_height_at_least", context.height.value + delay)});
    }
    const auto record = load<wire::ParameterRecord>(view, keys::parameter(bounds.name));
    const auto pending =
        record ? std::count_if(record->versions().begin(), record->versions().end(),
                               [&](const auto& version) {
                                   return version.activation_height() > context.height.value;
                               })
               : 0;
    if (pending >= kPendingVersionsMax) {
        return refuse(Code::kTooManyPending, {fact("parameter", bounds.name)});
    }
    return *which == Parameter::kGovernanceQuorum ? check_quorum(change.value(), view) : kPass;
}

}  // namespace

Height activation_of(const wire::SetRuleParameter& change, const ReadView& view,
                     const Context& context) {
    if (change.activation_height() == 0 && context.has(Change::kRuleRows)) {
        return Height{context.height.value +
                      parameter(view, context, Parameter::kActivationDelayBlocks)};
    }
    return Height{change.activation_height()};
}

LeadingGroup leading_group(const ReadView& view, const BlockContext& block) {
    const auto governance = load_existing<wire::GovernanceRecord>(view, keys::governance());
    LeadingGroup group{static_cast<std::uint32_t>(governance_quorum(view, block, governance)), {}};
    for (const std::string& id : governance.members()) {
        const auto record = load_existing<wire::OrganisationRecord>(view, keys::organisation(id));
        GroupMember& member = group.members.emplace_back(GroupMember{id, record.threshold(), {}});
        for (const std::string& key_id : record.keys()) {
            const auto key = load_existing<wire::KeyRecord>(view, keys::key(key_id));
            if (is_live(key, block.time)) {
                member.keys.push_back(to_public_key(key.key()));
            }
        }
    }
    return named_group(std::move(group));
}

bool has_new_keys(const ReadView& view, const std::string& member, std::uint64_t since_ms) {
    const auto record = find_organisation(view, member);
    return record && record->claimed_ms() != 0 && record->claimed_ms() >= since_ms;
}

std::uint64_t count_members(const wire::GovernanceRecord& governance,
                            const google::protobuf::RepeatedPtrField<std::string>& organisations) {
    const auto& members = governance.members();
    return static_cast<std::uint64_t>(
        std::count_if(organisations.begin(), organisations.end(), [&](const std::string& id) {
            return std::binary_search(members.begin(), members.end(), id);
        }));
}

Verdict check_action(const wire::SubmitProposal& proposal, const ReadView& view,
                     const Context& context) {
    if (proposal.has_grant_role()) {
        return check_grant(proposal.grant_role(), Authority::kLeadingGroup, view, context);
    }
    if (proposal.has_revoke_role()) {
        return check_revocation(proposal.revoke_role(), Authority::kLeadingGroup, view, context);
    }
    if (proposal.has_admit_node()) {
        return check_action(proposal.admit_node(), view, context);
    }
    if (proposal.has_remove_node()) {
        return check_action(proposal.remove_node(), view, context);
    }
    if (proposal.has_set_validators()) {
        return check_action(proposal.set_validators(), view, context);
    }
    if (proposal.has_set_holidays()) {
        return check_holidays(proposal.set_holidays(), view, context);
    }
    if (proposal.has_set_rule_row()) {
        return check_row_change(proposal.set_rule_row(), view, context);
    }
    if (proposal.has_upgrade_rules()) {
        return check_upgrade(proposal.upgrade_rules(), context);
    }
    return check_parameter(proposal.set_rule_parameter(), view, context);
}

}  // namespace sanquan::contracts
