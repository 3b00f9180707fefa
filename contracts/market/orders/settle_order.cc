// SettleOrder 清结算: pays the escrow out by the listing's split and gives the buyer its usage right, or the asset.
//
// Open once the buyer has accepted, or when it stayed silent past the acceptance deadline, or when nobody decided its complaint
// about a sealed order. Sender: a party, an owner, the exchange, or who stands in for it, so that nobody's silence locks the
// money or binds the owners. Only a stop of the use holds it up.
// The parts sum to the price exactly (contracts/money/portions.h). The price of calls stays in escrow (escrow.h).
#include <algorithm>
#include <iterator>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/market/delivery/sealed_orders.h"
#include "contracts/market/deposits/escrow.h"
#include "contracts/market/disputes/complaint_time.h"
#include "contracts/market/disputes/disputes.h"
#include "contracts/market/listings/fair_split.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/stranded_orders.h"
#include "contracts/market/ownership/ownership_orders.h"
#include "contracts/money/balances.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/grants.h"
#include "contracts/rights/grants/reservation.h"
#include "contracts/rights/stops/clock.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

Verdict check_ripe(const ReadView& view, const Context& context, const wire::OrderRecord& order) {
    // A free delivery has no money to wait for, and binds the owners while it is open.
    const bool is_gift = context.has(Change::kAcceptanceBounded) && !order.has_price() &&
                         (order.status() == wire::DELIVERED || order.status() == wire::COMPLAINED);
    if (order.status() == wire::DELIVERY_ACCEPTED || is_gift) {
        return kPass;
    }
    const bool is_undecided = order.status() == wire::COMPLAINED && find_seal(view, order.id());
    if (!is_undecided) {
        SANQUAN_TRY_PASS(require_order_status(order, wire::DELIVERED));
    }
    const TimeMs deadline = is_undecided ? decision_deadline(view, context, order)
                                         : complaint_deadline(view, context, order);
    return require_after(context, deadline);
}

Verdict check_ruling_final(const Ruling& ruling, TimeMs time) {
    if (ruling.final_from.value == kUntilDecided) {
        return refuse(Code::kDecisionAwaited);
    }
    if (time < ruling.final_from) {
        return refuse(Code::kOrderTooEarly, {fact("block_time", time)},
                      {fact("not_before", ruling.final_from)});
    }
    return ruling.refund_basis_points < kBasisPointsWhole
               ? kPass
               : refuse(Code::kDisputeStatus,
                        {fact("refund_basis_points", ruling.refund_basis_points)},
                        {fact("operation", "cancel_order")});
}

// Pays every part and notes it in the order; the facts for the receipt.
std::vector<Fact> pay_out(Overlay& overlay, const Context& context, wire::OrderRecord& order) {
    std::vector<Fact> facts;
    Amount total = release_escrow(overlay, order);
    if (total.is_zero()) {
        return facts;
    }
    // A ruling lowers the price, so that the voucher, the journal and the reports all show what was paid.
    if (const auto ruling = pending_ruling(overlay, context, order)) {
        const Amount kept = total.share_rounded_up(kBasisPointsWhole - ruling->refund_basis_points);
        const Amount returned = *total.minus(kept);
        credit(overlay, order.buyer(), order.price().currency(), returned);
        facts.push_back(fact("refund", order.price().currency() + " " + returned.to_string()));
        order.mutable_price()->set_amount(kept.encode());
        total = kept;
    }
    if (becomes_deposit(overlay, context, order)) {
        open_deposit(overlay, context, order);
        facts.push_back(fact("deposit", price_text(order.price())));
        return facts;
    }
    for (wire::SettlementPart& part : parts_of_order(overlay, context, order, total)) {
        const Amount amount = *Amount::decode(part.amount());
        credit(overlay, part.organisation(), order.price().currency(), amount);
        facts.push_back(fact(wire::SplitPart_Name(part.part()) + " " + part.organisation(),
                             order.price().currency() + " " + amount.to_string()));
        *order.add_paid() = std::move(part);
    }
    return facts;
}

Shared<wire::OrderRecord> mark_settled(Overlay& overlay, const Context& context,
                                       wire::OrderRecord&& order) {
    order.set_status(wire::SETTLED);
    order.set_settled_ms(context.time.value);
    const Bytes key = keys::order(order.id());
    return store_shared(overlay, key, std::move(order));
}

std::vector<Fact> settle_with_licence(Overlay& overlay, const Context& context,
                                      wire::OrderRecord&& order) {
    const auto ruling = pending_ruling(overlay, context, order);
    const auto terms = settlement_terms(overlay, order, context.time);
    order.set_usage_grant(write_grant({terms, order.seller(), 0, order.id()}, context, overlay));
    fulfil(terms, overlay);
    const auto settled = mark_settled(overlay, context, std::move(order));
    const std::string& grant = settled->usage_grant();
    if (context.has(Change::kLicencesRegainLostTime) && ruling &&
        ruling->refund_basis_points != 0) {
        note_upheld_complaint(overlay, context, grant, complained_at(overlay, *settled));
    }
    note_settlement(overlay, context, grant);
    reach_stage(overlay, settled->asset(), wire::TRADED);
    return {fact("usage_grant", grant)};
}

}  // namespace

Verdict SettleOrderContract::preflight(const Operation& /*operation*/, const Context& /*context*/) {
    return kPass;
}

Verdict SettleOrderContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& context = stage.context;
    const auto [found, verdict] = peek_order(view, stage.operation.order());
    if (verdict.refused()) {
        return verdict;
    }
    const wire::OrderRecord& order = *found;
    const bool is_owner = context.has(Change::kAcceptanceBounded) &&
                          share_of(*peek_asset(view, order.asset()), context.sender) > 0;
    const bool is_settler = is_owner || context.sender == order.seller() ||
                            context.sender == order.buyer() ||
                            require_exchange(view, context, order).passed();
    if (!is_settler && require_arbiter(view, context, order).refused()) {
        return require_exchange(view, context, order);
    }
    // SettleDeposit carries out a ruling on an order that is already settled.
    const auto ruling =
        order.status() == wire::COMPLAINED ? pending_ruling(view, context, order) : std::nullopt;
    SANQUAN_TRY_PASS(ruling ? check_ruling_final(*ruling, context.time)
                            : check_ripe(view, context, order));
    SANQUAN_TRY_PASS(require_usable(view, context, order));
    // The delivery was judged when it was made: nobody who could have its money back by what came later may decide it.
    SANQUAN_TRY_PASS(require_not_frozen(view, context, keys::asset(order.asset())));
    return sells_ownership(order) ? may_pass_ownership(view, context, order)
                                  : require_new_grant(context, view);
}

Outcome SettleOrderContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    wire::OrderRecord order = *peek_existing<tables::Order>(overlay, stage.operation.order());
    std::vector<Fact> payments = pay_out(overlay, stage.context, order);
    Outcome outcome{order.id(), {}};
    Fact price = fact("price", price_text(order.price()));
    std::vector<Fact> given =
        sells_ownership(order)
            ? pass_ownership(overlay, stage.context,
                             *mark_settled(overlay, stage.context, std::move(order)))
            : settle_with_licence(overlay, stage.context, std::move(order));
    outcome.facts.reserve(given.size() + payments.size() + 2);
    outcome.facts.push_back(fact("status", "SETTLED"));
    std::ranges::move(given, std::back_inserter(outcome.facts));
    outcome.facts.push_back(std::move(price));
    std::ranges::move(payments, std::back_inserter(outcome.facts));
    return outcome;
}

}  // namespace sanquan::contracts
