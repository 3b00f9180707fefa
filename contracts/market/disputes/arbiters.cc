#include "contracts/market/disputes/arbiters.h"

#include <algorithm>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/market/deposits/escrow.h"
#include "contracts/market/disputes/dispute_steps.h"
#include "contracts/market/disputes/disputes.h"
#include "contracts/market/market_rules.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

Verdict require_new_to_dispute(const wire::DisputeRecord& dispute, const std::string& id) {
    return id == dispute.exchange() || id == dispute.panel().convened_by() ||
                   has_seat(dispute.panel(), id)
               ? refuse(Code::kSameOffice, {fact("organisation", id)})
               : kPass;
}

// SECURITY: the informatisation authority can enter any number of companies, and exchanges too, with keys of its own.
// Only the exchange that both parties chose is a second witness that a member is real.
bool is_known_only_to(const ReadView& view, const Context& context, const std::string& office,
                      const std::string& member, const std::string& exchange) {
    if (!holds_role(view, context, office, wire::INFORMATISATION_AUTHORITY)) {
        return false;
    }
    const auto entry = find_organisation(view, member);
    const auto membership = peek<wire::RoleRecord>(view, keys::role(member, wire::EXCHANGE_MEMBER));
    const bool is_from_genesis = entry->registered_by().empty() && entry->claimed_ms() == 0;
    return !is_from_genesis && !(membership && membership->granted_by() == exchange);
}

}  // namespace

Verdict may_refer(const ReadView& view, const Context& context, const wire::OrderRecord& order) {
    if (!has_interest_in(view, order, context.sender)) {
        return refuse(Code::kNotTheBuyer, {fact("sender", context.sender)},
                      {fact("signers", "buyer, seller, owner")});
    }
    SANQUAN_TRY_PASS(require_disputed(view, order));
    if (!order.has_price()) {
        return refuse(Code::kDisputeStatus, {fact("price", "none")},
                      {fact("operation", "settle_order")});
    }
    const wire::DisputeRecord dispute = dispute_of(view, order);
    SANQUAN_TRY_PASS(require_no_ruling(view, context, order, dispute));
    const wire::HearingRecord hearing = hearing_record(view, order);
    const bool has_referred = context.sender == order.buyer() ? hearing.has_buyer_referral()
                                                              : hearing.has_seller_referral();
    return (dispute.has_appeal() ? dispute.appeal_lapses_ms() == kUntilDecided : has_referred)
               ? refuse(Code::kDisputeStatus, {fact("status", "REFERRED")})
               : kPass;
}

Verdict may_decide_alone(const ReadView& view, const Context& context,
                         const wire::OrderRecord& order) {
    SANQUAN_TRY_PASS(require_arbiter(view, context, order));
    SANQUAN_TRY_PASS(require_disputed(view, order));
    if (needs_panel(view, context, order)) {
        return refuse(Code::kPanelRequired, {},
                      {fact("form", "dispute-panel"), fact("subject", keys::order(order.id()))});
    }
    if (!decision_awaits_appeal(view, context, order)) {
        return kPass;
    }
    const wire::DisputeRecord dispute = dispute_of(view, order);
    SANQUAN_TRY_PASS(require_undecided(view, context, order, dispute));
    return require_second_office(context, dispute);
}

bool decision_awaits_appeal(const ReadView& view, const Context& context,
                            const wire::OrderRecord& order) {
    return context.has(Change::kDecisionsAwaitAppeal) && order.has_price() &&
           (context.sender != order.exchange() || are_panels_required(view, context) ||
            is_referred(view, order) || dispute_of(view, order).has_panel());
}

Verdict require_second_office(const Context& context, const wire::DisputeRecord& dispute) {
    return context.has(Change::kAppealPanelsIndependent) && dispute.has_appeal()
               ? require_new_to_dispute(dispute, context.sender)
               : kPass;
}

Verdict require_independent_seat(const ReadView& view, const Context& context,
                                 const wire::DisputeRecord& dispute, const std::string& member) {
    if (!context.has(Change::kAppealPanelsIndependent) || !dispute.has_appeal()) {
        return kPass;
    }
    SANQUAN_TRY_PASS(require_new_to_dispute(dispute, member));
    const std::string& first = dispute.panel().convened_by();
    const bool is_cosigned = std::ranges::any_of(context.signers, [&](const std::string& signer) {
        return signer != context.sender && signer != first && signer != dispute.buyer() &&
               signer != dispute.seller() && is_stand_in(view, context, signer);
    });
    const bool is_dependent =
        is_known_only_to(view, context, context.sender, member, dispute.exchange()) ||
        is_known_only_to(view, context, first, member, dispute.exchange());
    return is_dependent && !is_cosigned
               ? refuse(Code::kSeatNotIndependent, {fact("organisation", member)},
                        {fact("signature_of", keys::word(wire::LEADING_GROUP))})
               : kPass;
}

Outcome dismiss_complaint(Overlay& overlay, const Context& context, wire::OrderRecord order) {
    if (order.status() == wire::SETTLED) {
        return settle_deposit(overlay, context, order, 0);
    }
    order.set_status(wire::DELIVERY_ACCEPTED);
    store(overlay, keys::order(order.id()), order);
    return {order.id(), {fact("status", "DELIVERY_ACCEPTED")}};
}

}  // namespace sanquan::contracts
