// Complain 投诉: the buyer disputes a delivery before the acceptance deadline, or the rest of a deposit before the
// term ends. The escrow stays until it is resolved.
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/market/delivery/sealed_orders.h"
#include "contracts/market/deposits/escrow.h"
#include "contracts/market/disputes/complaint_time.h"
#include "contracts/market/disputes/disputes.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/price_hold.h"
#include "contracts/money/deposit_records.h"
#include "ledger/model/escrow_keys.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

// A deposit outlasts a complaint, so it can have several. The seller's referral stays. Otherwise a buyer could withdraw and
// complain again until the seller overlooked a deadline.
void forget_earlier_complaint(Overlay& overlay, const wire::OrderRecord& order) {
    if (const Bytes key = keys::dispute(order.id()); exists(overlay, key)) {
        overlay.erase(key);
    }
    if (auto hearing = load<wire::HearingRecord>(overlay, keys::hearing(order.id()))) {
        hearing->clear_buyer_referral();
        hearing->clear_decision();
        hearing->clear_appeal_decision();
        hearing->clear_withdrawn_ms();
        store(overlay, keys::hearing(order.id()), *hearing);
    }
}

}  // namespace

Verdict ComplainContract::preflight(const Operation& operation, const Context& /*context*/) {
    SANQUAN_TRY_PASS(check_reason(operation.reason()));
    return check_digest("evidence", operation.evidence());
}

Verdict ComplainContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto [order, verdict] = find_order(view, stage.operation.order());
    if (verdict.refused()) {
        return verdict;
    }
    SANQUAN_TRY_PASS(require_buyer(order, stage.context));
    const wire::DepositStatus deposit = deposit_status(view, order.id());
    if (deposit == wire::DEPOSIT_DISPUTED) {
        return refuse(Code::kDisputeStatus, {fact("status", wire::DepositStatus_Name(deposit))});
    }
    if (deposit == wire::DEPOSIT_OPEN) {
        return require_before("complaint_deadline", complaint_deadline(view, stage.context, order),
                              stage.context.time);
    }
    SANQUAN_TRY_PASS(require_order_status(order, wire::DELIVERED));
    // No ruling on the asset refunds a sealed order, so its buyer may complain for as long as an objection holds the price.
    if (is_key_out(view, stage.context, order.id()) && price_hold(view, stage.context, order)) {
        return kPass;
    }
    return require_before("acceptance_deadline", complaint_deadline(view, stage.context, order),
                          stage.context.time);
}

Outcome ComplainContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    auto order = find_order(overlay, stage.operation.order()).record;
    const auto deposit = find_deposit(overlay, order.id());
    Amount disputed;
    if (deposit) {
        disputed = dispute_deposit(overlay, stage.context, order);
        forget_earlier_complaint(overlay, order);
    } else {
        order.set_status(wire::COMPLAINED);
        order.set_complaint(stage.operation.evidence());
        store(overlay, keys::order(order.id()), order);
    }
    if (stage.context.has(Change::kDisputePanels)) {
        wire::DisputeRecord dispute = dispute_of(overlay, order);
        if (deposit) {
            dispute.mutable_price()->set_amount(disputed.encode());
        }
        dispute.mutable_complaint()->set_evidence(stage.operation.evidence());
        dispute.mutable_complaint()->set_reason(stage.operation.reason());
        dispute.mutable_complaint()->set_time_ms(stage.context.time.value);
        store(overlay, keys::dispute(order.id()), dispute);
    }
    return {order.id(), {fact("status", "COMPLAINED"), fact("reason", stage.operation.reason())}};
}

}  // namespace sanquan::contracts
