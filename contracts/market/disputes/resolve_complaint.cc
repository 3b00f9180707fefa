// ResolveComplaint: the exchange, or who stands in for it, decides for the buyer (refund) or for the seller (the delivery
// counts as accepted). arbiters.h says when it may do so alone, and when its decision waits for an appeal.
// The seller itself may decide for the buyer (concession.h).
#include <string>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/market/deposits/escrow.h"
#include "contracts/market/disputes/arbiters.h"
#include "contracts/market/disputes/concession.h"
#include "contracts/market/disputes/disputes.h"
#include "contracts/market/market_rules.h"
#include "contracts/rights/editions/succession.h"
#include "contracts/rights/revenue/price_setters.h"
#include "ledger/model/escrow_keys.h"

namespace sanquan::contracts {
namespace {

// SECURITY: a seller that has sold its series would concede with the new owner's money.
std::string loser_of(const ReadView& view, const wire::ResolveComplaint& decision,
                     const wire::OrderRecord& order) {
    return decision.refund() ? server_of(view, order) : order.buyer();
}

// SECURITY: the seller's signature must not take the appeal from the owners of a minimum price.
bool has_loser_signed(const ReadView& view, const Context& context,
                      const wire::ResolveComplaint& decision, const wire::OrderRecord& order) {
    if (require_signer(view, context, loser_of(view, decision, order)).refused()) {
        return false;
    }
    return !decision.refund() || order.usage_grant().empty() ||
           require_early_end_signed(view, context,
                                    *peek_existing<tables::Grant>(view, order.usage_grant()))
               .passed();
}

// The arbiter is entered as a panel with one seat, so that its ruling is appealed and carried out like any other.
Outcome record_lone_ruling(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
                           const wire::ResolveComplaint& decision) {
    wire::DisputeRecord dispute = dispute_of(overlay, order);
    wire::Panel& panel = mutable_sitting_panel(dispute);
    panel.set_convened_by(context.sender);
    panel.set_opinions_due_ms(context.time.value);
    panel.set_last_opinion_ms(context.time.value);
    if (!dispute.has_appeal() && decision_awaits_appeal(overlay, context, order)) {
        panel.set_appeal_periods(parameter(overlay, context, Parameter::kRulingAppealPeriods));
    }
    wire::PanelSeat& seat = *panel.add_seats();
    seat.set_organisation(context.sender);
    seat.set_opinion("alone");
    seat.set_refund_basis_points(decision.refund() ? kBasisPointsWhole : 0);
    store(overlay, keys::dispute(order.id()), dispute);

    wire::HearingRecord hearing = hearing_record(overlay, order);
    *(dispute.has_appeal() ? hearing.mutable_appeal_decision() : hearing.mutable_decision()) =
        make_plea(context, decision.reason());
    store(overlay, keys::hearing(order.id()), hearing);
    const auto status =
        dispute_status(overlay, order, dispute, context.chain.profile, context.time);
    return {
        order.id(),
        {fact("status", name_of(status)), fact("refund_basis_points", seat.refund_basis_points()),
         fact("final_from", pending_ruling(overlay, context, order)->final_from),
         fact("reason", decision.reason())}};
}

}  // namespace

Verdict ResolveComplaintContract::preflight(const Operation& operation,
                                            const Context& /*context*/) {
    return check_reason(operation.reason());
}

Verdict ResolveComplaintContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto [order, verdict] = find_order(view, stage.operation.order());
    SANQUAN_TRY_PASS(verdict);
    if (stage.operation.refund() && may_concede(view, stage.context, order)) {
        return check_concession(view, stage.context, order);
    }
    const std::string loser = loser_of(view, stage.operation, order);
    if (has_loser_signed(view, stage.context, stage.operation, order)) {
        SANQUAN_TRY_PASS(require_arbiter(view, stage.context, order));
        return require_disputed(view, order);
    }
    Verdict alone = may_decide_alone(view, stage.context, order);
    if (alone.refused() && alone.refusal().code == Code::kPanelRequired &&
        require_signer(view, stage.context, loser).refused()) {
        alone.refusal().facts.push_back(fact("missing_signature_of", loser));
    }
    return alone;
}

Outcome ResolveComplaintContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [decision, context] = stage;
    auto order = find_order(overlay, decision.order()).record;
    if (decision.refund() && may_concede(overlay, context, order)) {
        return concede(overlay, context, order);
    }
    const bool is_deposit = order.status() == wire::SETTLED;
    const bool awaits_claims = is_deposit && decision.refund() &&
                               context.time < disputed_claims_end(overlay, context, order);
    if ((awaits_claims || decision_awaits_appeal(overlay, context, order)) &&
        !has_loser_signed(overlay, context, decision, order)) {
        return record_lone_ruling(overlay, context, order, decision);
    }
    if (decision.refund()) {
        return uphold_complaint(overlay, context, order);
    }
    Outcome outcome = dismiss_complaint(overlay, context, std::move(order));
    outcome.facts.push_back(fact("reason", decision.reason()));
    return outcome;
}

}  // namespace sanquan::contracts
