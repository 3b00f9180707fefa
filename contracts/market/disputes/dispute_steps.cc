#include "contracts/market/disputes/dispute_steps.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operation_rows.h"
#include "contracts/core/periods.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/gate/hosting.h"
#include "contracts/market/disputes/arbiters.h"
#include "contracts/market/disputes/disputes.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/stranded_orders.h"
#include "contracts/policy/statements.h"
#include "contracts/rights/editions/succession.h"
#include "contracts/rights/sources.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

constexpr int kPanelSeatsMin = 3;
constexpr int kPanelSeatsMax = 7;

struct Hearing {
    const ReadView& view;
    const Context& context;
    const wire::OrderRecord& order;
    const std::string& statement;
    const wire::MakeStatement& terms;

    [[nodiscard]] TimeMs after(Parameter periods) const {
        return add_periods(view, context.chain.profile, context.time,
                           parameter(view, context, periods));
    }
};

TimeMs hearing_ends(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                    const wire::DisputeRecord& dispute) {
    return dispute.has_appeal() ? TimeMs{dispute.appeal_lapses_ms()}
                                : decision_deadline(view, context, order);
}

bool is_side(const Hearing& hearing) {
    const std::string& sender = hearing.context.sender;
    return sender == hearing.order.buyer() || sender == hearing.order.seller() ||
           sender == server_of(hearing.view, hearing.order);
}

// A refund comes out of every part of the price, so the owners are heard too.
Verdict require_standing(const ReadView& view, const Context& context,
                         const wire::OrderRecord& order) {
    return has_interest_in(view, order, context.sender)
               ? kPass
               : refuse(Code::kStatementSigner, {fact("sender", context.sender)},
                        {fact("signers", "buyer, seller, owner")});
}

Verdict enter_plea(const Hearing& hearing, wire::Plea& plea) {
    const std::string& sender = hearing.context.sender;
    if (!is_side(hearing) && !hearing.context.has(Change::kPeriodsKept)) {
        return refuse(Code::kStatementSigner, {fact("sender", sender)},
                      {fact("signers", "buyer, seller")});
    }
    plea.set_organisation(sender);
    plea.set_reason(std::string(statement_value(hearing.terms, "reason")));
    plea.set_evidence(hearing.terms.evidence());
    plea.set_time_ms(hearing.context.time.value);
    return kPass;
}

Verdict hear_evidence(const Hearing& hearing, wire::DisputeRecord& dispute) {
    SANQUAN_TRY_PASS(require_undecided(hearing.view, hearing.context, hearing.order, dispute));
    if (!is_side(hearing) && hearing.context.has(Change::kPeriodsKept)) {
        return kPass;  // the panel reads an owner's evidence in its statement
    }
    return enter_plea(hearing, hearing.context.sender == hearing.order.buyer()
                                   ? *dispute.mutable_buyer_evidence()
                                   : *dispute.mutable_seller_evidence());
}

Verdict hear_appeal(const Hearing& hearing, wire::DisputeRecord& dispute) {
    const Context& context = hearing.context;
    const auto status =
        dispute_status(hearing.view, hearing.order, dispute, context.chain.profile, context.time);
    if (status != DisputeStatus::kDecided) {
        return refuse(Code::kDisputeStatus, {fact("status", name_of(status))},
                      {fact("status", name_of(DisputeStatus::kDecided))});
    }
    const auto ruling = standing_ruling(hearing.view, dispute, context.chain.profile, context.time);
    if (context.has(Change::kPeriodsKept) && !is_side(hearing) &&
        ruling.value_or(Ruling()).refund_basis_points == 0) {
        return refuse(
            Code::kStatementSigner,
            {fact("sender", context.sender), fact("refund_basis_points", std::uint64_t{0})},
            {fact("signers", "buyer, seller")});
    }
    // The parties chose the exchange, but not a stand-in, so an appeal against a stand-in never
    // lapses. Otherwise one office's decision would become final if the others stayed silent.
    const bool must_be_heard = context.has(Change::kStandInAppealsNeverLapse) &&
                               (dispute.panel().convened_by() != dispute.exchange() ||
                                is_referred(hearing.view, hearing.order));
    dispute.set_appeal_lapses_ms(must_be_heard ? kUntilDecided
                                               : hearing.after(Parameter::kComplaintPeriods).value);
    return enter_plea(hearing, *dispute.mutable_appeal());
}

Verdict convene_panel(const Hearing& hearing, wire::DisputeRecord& dispute) {
    const auto& [view, context, order, statement, terms] = hearing;
    SANQUAN_TRY_PASS(may_convene(view, context, order, dispute));
    const int seats = terms.addressees_size();
    if (seats < kPanelSeatsMin || seats > kPanelSeatsMax || seats % 2 == 0) {
        return refuse(Code::kPanelInvalid, {fact("seats", static_cast<std::uint64_t>(seats))},
                      {fact("seats", "3, 5, 7")});
    }
    const auto owners = owners_with_sources(view, order.asset());
    wire::Panel panel;
    for (const std::string& member : terms.addressees()) {
        SANQUAN_TRY_PASS(require_active(view, context, member));
        if (member == order.buyer() || member == order.seller() || member == order.exchange() ||
            owners.contains(member) || has_hosted(view, member, order) || has_seat(panel, member) ||
            (dispute.has_appeal() && has_seat(dispute.panel(), member))) {
            return refuse(Code::kPanelInvalid, {fact("organisation", member)});
        }
        SANQUAN_TRY_PASS(require_independent_seat(view, context, dispute, member));
        panel.add_seats()->set_organisation(member);
    }
    panel.set_convened_by(context.sender);
    panel.set_opinions_due_ms(std::min(hearing.after(Parameter::kOpinionPeriods),
                                       hearing_ends(view, context, order, dispute))
                                  .value);
    if (!dispute.has_appeal()) {
        panel.set_appeal_periods(parameter(view, context, Parameter::kRulingAppealPeriods));
    }
    mutable_sitting_panel(dispute) = std::move(panel);
    return kPass;
}

Verdict hear_opinion(const Hearing& hearing, wire::DisputeRecord& dispute) {
    const Context& context = hearing.context;
    SANQUAN_TRY_PASS(require_undecided(hearing.view, context, hearing.order, dispute));
    const std::string text(statement_value(hearing.terms, "refund_basis_points"));
    std::uint32_t refund_points = 0;
    if (std::from_chars(text.data(), text.data() + text.size(), refund_points).ec != std::errc() ||
        refund_points > kBasisPointsWhole) {
        return refuse(Code::kBadShares, {fact("basis_points", text)},
                      {fact("at_most", kBasisPointsWhole)});
    }
    wire::Panel& panel = mutable_sitting_panel(dispute);
    for (wire::PanelSeat& seat : *panel.mutable_seats()) {
        if (seat.organisation() == context.sender && seat.opinion().empty()) {
            seat.set_opinion(hearing.statement);
            seat.set_refund_basis_points(refund_points);
            panel.set_last_opinion_ms(context.time.value);
            return kPass;
        }
    }
    return refuse(Code::kNotOnPanel, {fact("sender", context.sender)});
}

struct DisputeStep {
    std::string_view form;
    Verdict (*take)(const Hearing&, wire::DisputeRecord&);
};

constexpr auto kDisputeSteps = std::to_array<DisputeStep>({{"dispute-evidence", hear_evidence},
                                                           {"dispute-panel", convene_panel},
                                                           {"dispute-opinion", hear_opinion},
                                                           {"dispute-appeal", hear_appeal}});

const DisputeStep* find_dispute_step(std::string_view form) {
    const auto* step = std::ranges::find(kDisputeSteps, form, &DisputeStep::form);
    return step == kDisputeSteps.end() ? nullptr : step;
}

Verdict enter_in_dispute(const wire::EndStatement& end, const Outcome& /*outcome*/,
                         const Context& /*context*/, Overlay& overlay) {
    const auto ended = find_statement(overlay, end.statement());
    return ended && find_dispute_step(ended->terms().form()) != nullptr
               ? refuse(Code::kStatementIrrevocable, {fact("form", ended->terms().form())})
               : kPass;
}

Verdict enter_in_dispute(const wire::MakeStatement& terms, const Outcome& outcome,
                         const Context& context, Overlay& overlay) {
    const DisputeStep* step = find_dispute_step(terms.form());
    if (step == nullptr) {
        return kPass;
    }
    if (terms.valid_until_ms() != 0) {  // a panel's members could not sign after its end
        return refuse(Code::kStatementTerm, {fact("until", TimeMs{terms.valid_until_ms()})},
                      {fact("until", "none")});
    }
    const auto [order, verdict] =
        find_order(overlay, terms.subject().substr(terms.subject().find('/') + 1));
    if (verdict.refused()) {
        return verdict;
    }
    // SECURITY: this comes first, so that a stranger does not learn where the order stands.
    if (context.has(Change::kPeriodsKept) &&
        (step->take == hear_evidence || step->take == hear_appeal)) {
        SANQUAN_TRY_PASS(require_standing(overlay, context, order));
    }
    SANQUAN_TRY_PASS(require_disputed(overlay, order));
    wire::DisputeRecord dispute = dispute_of(overlay, order);
    SANQUAN_TRY_PASS(step->take({overlay, context, order, outcome.subject, terms}, dispute));
    store(overlay, keys::dispute(order.id()), dispute);
    return kPass;
}

}  // namespace

Verdict require_undecided(const ReadView& view, const Context& context,
                          const wire::OrderRecord& order, const wire::DisputeRecord& dispute) {
    SANQUAN_TRY_PASS(require_no_ruling(view, context, order, dispute));
    return require_before("deadline", hearing_ends(view, context, order, dispute), context.time);
}

Verdict may_convene(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                    const wire::DisputeRecord& dispute) {
    const std::string& sender = context.sender;
    SANQUAN_TRY_PASS(require_not_its_host(view, sender, order));
    // The exchange chooses only the first panel. Otherwise it could try panels until one pleased it.
    const bool is_convener =
        sender == order.exchange()
            ? !dispute.has_panel() && holds_role(view, context, sender, wire::EXCHANGE)
            : is_stand_in(view, context, sender);
    if (!is_convener || is_party(view, order, sender)) {
        return refuse(Code::kStatementSigner, {fact("sender", sender)},
                      {fact("signers", "informatisation-authority, leading-group"),
                       fact("sender", "neither buyer nor seller nor an owner of the data")});
    }
    if (!order.has_price()) {
        return refuse(Code::kDisputeStatus, {fact("price", "none")},
                      {fact("operation", "resolve_complaint")});
    }
    SANQUAN_TRY_PASS(require_undecided(view, context, order, dispute));
    SANQUAN_TRY_PASS(require_second_office(context, dispute));
    const TimeMs due{sitting_panel(dispute).opinions_due_ms()};
    return context.time >= due ? kPass
                               : refuse(Code::kDisputeStatus, {fact("block_time", context.time)},
                                        {fact("not_before", due)});
}

Verdict take_dispute_step(const wire::Operation& operation, const Outcome& outcome,
                          const Context& context, Overlay& overlay) {
    return apply_if_named<columns::kDisputes>(operation, [&](const auto& message) {
        return enter_in_dispute(message, outcome, context, overlay);
    });
}

}  // namespace sanquan::contracts
