// SubmitProposal: a member of the leading group, or its office, puts one action to the vote.
// A sector's authority may do so with a rule row for its own sector, or with a franchise that it has decided to revoke.
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/governance/franchise_revocation.h"
#include "contracts/governance/governance.h"
#include "contracts/governance/nodes.h"
#include "contracts/parties/roles.h"
#include "contracts/policy/row_changes.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

constexpr ByteView kProposalReference = "proposal";

// Exactly one action, of the right shape.
Verdict check_actions(const wire::SubmitProposal& proposal, const Context& context) {
    std::uint64_t actions = proposal.has_set_rule_parameter() ? 1 : 0;
    actions += proposal.has_upgrade_rules() ? 1U : 0U;
    actions += proposal.has_set_rule_row() ? 1U : 0U;
    actions += proposal.has_set_holidays() ? 1U : 0U;
    Verdict verdict;
    const auto add = [&](bool stands, const auto& action) {
        if (stands) {
            ++actions;
            verdict = check_shape(action);
        }
    };
    add(proposal.has_grant_role(), proposal.grant_role());
    if (proposal.has_revoke_role()) {
        ++actions;
        verdict = check_shape(proposal.revoke_role(), context);
    }
    add(proposal.has_admit_node(), proposal.admit_node());
    add(proposal.has_remove_node(), proposal.remove_node());
    add(proposal.has_set_validators(), proposal.set_validators());
    return actions == 1 ? verdict : refuse(Code::kProposalShape, {fact("actions", actions)});
}

}  // namespace

Verdict SubmitProposalContract::preflight(const Operation& operation, const Context& context) {
    SANQUAN_TRY_PASS(check_reference(operation.reference()));
    SANQUAN_TRY_PASS(check_reason(operation.reason()));
    SANQUAN_TRY_PASS(check_actions(operation, context));
    if (operation.voting_ends_ms() <= context.time.value) {
        return refuse(Code::kBadPeriod, {fact("voting_ends", TimeMs{operation.voting_ends_ms()}),
                                         fact("now", context.time)});
    }
    return kPass;
}

Verdict SubmitProposalContract::check(const Preflighted<Operation>& preflighted,
                                      const ReadView& view) {
    const auto& [operation, context] = preflighted;
    if (!proposes_for_own_sector(operation.set_rule_row(), view, context) &&
        !proposes_own_revocation(operation.revoke_role(), view, context)) {
        SANQUAN_TRY_PASS(require_any_role(view, context, {wire::LEADING_GROUP, wire::OFFICE}));
    }
    SANQUAN_TRY_PASS(
        require_unused_reference(view, context, kProposalReference, operation.reference()));
    const std::uint64_t longest = parameter(view, context, Parameter::kVotingPeriodMsMax);
    if (operation.voting_ends_ms() - context.time.value > longest) {
        return refuse(Code::kBadPeriod, {fact("voting_ends", TimeMs{operation.voting_ends_ms()})},
                      {fact("at_most", TimeMs{context.time.value + longest})});
    }
    SANQUAN_TRY_PASS(require_new(view, keys::proposal(make_id("GP", context))));
    return check_action(operation, view, context);
}

Outcome SubmitProposalContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& [operation, context] = checked;
    const std::string id = make_id("GP", context);
    wire::ProposalRecord record;
    record.set_proposer(context.sender);
    *record.mutable_proposal() = operation;
    record.set_submitted_ms(context.time.value);
    record.set_status(wire::PROPOSAL_OPEN);
    store(overlay, keys::proposal(id), record);
    use_reference(overlay, context, kProposalReference, operation.reference(), id);
    return {id, {fact("voting_ends", TimeMs{operation.voting_ends_ms()})}};
}

}  // namespace sanquan::contracts
