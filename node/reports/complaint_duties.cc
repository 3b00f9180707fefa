// Whose turn it is in a complaint about a delivery or a deposit.
#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "contracts/market/delivery/sealed_orders.h"
#include "contracts/market/disputes/arbiters.h"
#include "contracts/market/disputes/dispute_steps.h"
#include "contracts/market/disputes/disputes.h"
#include "contracts/market/orders/stranded_orders.h"
#include "contracts/rights/sources.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/model/state_keys.h"
#include "node/reports/agenda.h"
#include "node/reports/tasks.h"

namespace sanquan::reports {
namespace {

std::uint64_t deadline_or_none(TimeMs moment) {
    return moment.value == contracts::kUntilDecided ? 0 : moment.value;
}

void add_owners_appeals(Agenda& agenda, const wire::OrderRecord& order,
                        const contracts::Ruling& ruling, const Item& item) {
    if (!agenda.source.context.has(contracts::Change::kPeriodsKept) ||
        ruling.refund_basis_points == 0) {
        return;
    }
    for (const auto& [owner, share] : contracts::owners_with_sources(agenda.state, order.asset())) {
        if (owner != order.buyer() && owner != order.seller()) {
            agenda.add(Duty::kRuling, owner, item);
        }
    }
}

// Adds a kComplaint or a kPanel for each office that may do it now.
void add_for_offices(Agenda& agenda, Duty duty, const wire::OrderRecord& order, Item item) {
    std::set offices{order.exchange(), agenda.governance.informatisation_authority()};
    if ((agenda.is_paged() || agenda.source.context.has(contracts::Change::kComplaintsReferable)) &&
        leading_group_hears(agenda.state, order)) {
        offices.insert(agenda.governance.members().begin(), agenda.governance.members().end());
    }
    const auto dispute = contracts::dispute_of(agenda.state, order);
    for (const std::string& office : offices) {
        const contracts::Context now = agenda.as(office);
        const contracts::Verdict verdict = duty == Duty::kPanel
                                               ? may_convene(agenda.state, now, order, dispute)
                                               : may_decide_alone(agenda.state, now, order);
        if (verdict.passed()) {
            // The leading group reads the order only as its hearing, so an office's own item rests on a public record.
            item.key = office == agenda.source.reader.organisation ? keys::governance()
                                                                   : keys::order(order.id());
            agenda.add(duty, office, item);
        }
    }
}

// Warns the side that loses if nobody decides by the item's deadline.
void add_referral(Agenda& agenda, const wire::OrderRecord& order,
                  const wire::DisputeRecord& dispute, const Item& item) {
    if (!agenda.source.context.has(contracts::Change::kComplaintsReferable) ||
        item.deadline_ms == 0) {
        return;
    }
    std::string side =
        contracts::find_seal(agenda.state, order.id()) ? order.buyer() : order.seller();
    if (dispute.has_appeal()) {
        side = dispute.appeal().organisation();
    }
    if (may_refer(agenda.state, agenda.as(side), order).passed()) {
        agenda.add(Duty::kRefer, side, item);
    }
}

void add_opinions(Agenda& agenda, const wire::Panel& panel, Item item) {
    item.key = keys::dispute(item.subject);
    item.deadline_ms = panel.opinions_due_ms();
    for (const wire::PanelSeat& seat : panel.seats()) {
        if (seat.opinion().empty()) {
            agenda.add(Duty::kOpinion, seat.organisation(), item);
        }
    }
}

}  // namespace

void add_complaint_duties(Agenda& agenda, const wire::OrderRecord& order) {
    const contracts::Context& now = agenda.source.context;
    const auto dispute = contracts::dispute_of(agenda.state, order);
    const auto ruling = pending_ruling(agenda.state, now, order);
    const TimeMs ends = ruling ? ruling->final_from : decision_deadline(agenda.state, now, order);
    const bool is_in_time = now.time < ends;
    Item item{keys::order(order.id()), order.id(), order.asset(),
              deadline_or_none(ends),  {},         dispute.price()};
    if (ruling && !dispute.has_appeal()) {
        if (is_in_time) {
            item.detail = std::to_string(ruling->refund_basis_points);
            agenda.add(Duty::kRuling, order.buyer(), item);
            agenda.add(Duty::kRuling, order.seller(), item);
            add_owners_appeals(agenda, order, *ruling, item);
        }
        return;
    }
    if (is_in_time && agenda.is_paged()) {
        agenda.add(Duty::kComplained, order.seller(), item);
    }
    add_referral(agenda, order, dispute, item);
    if (!needs_panel(agenda.state, now, order)) {
        item.deadline_ms =
            now.has(contracts::Change::kStrandedOrdersRefunded)
                ? deadline_or_none(refundable_after(agenda.state, now, order).value_or(ends))
                : 0;
        add_for_offices(agenda, Duty::kComplaint, order, item);
    } else if (is_in_time) {
        add_for_offices(agenda, Duty::kPanel, order, item);
        add_opinions(agenda, contracts::sitting_panel(dispute), item);
    }
}

}  // namespace sanquan::reports
