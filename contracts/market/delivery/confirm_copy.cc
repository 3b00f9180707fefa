// ConfirmCopy 确认副本: the buyer of a sealed order holds the whole encrypted copy. It meets every check of a delivery, so that
// nothing is left that could refuse the seller's key.
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/market/delivery/handover.h"
#include "contracts/market/delivery/sealed_orders.h"
#include "contracts/market/market_rules.h"
#include "ledger/model/sealed_keys.h"

namespace sanquan::contracts {

Verdict ConfirmCopyContract::preflight(const Operation& operation, const Context& /*context*/) {
    return check_copy(operation.root(), operation.length());
}

Verdict ConfirmCopyContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto [order, verdict] = find_order(view, stage.operation.order());
    if (verdict.refused()) {
        return verdict;
    }
    SANQUAN_TRY_PASS(require_buyer(order, stage.context));
    SANQUAN_TRY_PASS(require_sealed(view, order.id()));
    // SECURITY: a second root could replace the first while the seller's key is on its way.
    if (const auto deadline = release_deadline(view, order)) {
        return refuse(Code::kCopyConfirmed, {fact("release_deadline", *deadline)});
    }
    SANQUAN_TRY_PASS(require_active(view, stage.context, order.seller()));
    return check_handover(view, stage.context, order, find_seal(view, order.id())->content());
}

Outcome ConfirmCopyContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const Context& context = stage.context;
    auto order = find_order(overlay, stage.operation.order()).record;
    wire::SealedOrderRecord seal = *find_seal(overlay, order.id());
    const TimeMs deadline{context.time.value + parameter(overlay, context, Parameter::kReleaseMs)};
    seal.set_root(stage.operation.root());
    seal.set_length(stage.operation.length());
    seal.set_confirmed_ms(context.time.value);
    seal.set_release_deadline_ms(deadline.value);
    store(overlay, keys::sealed_order(order.id()), seal);
    hand_over(overlay, context, order, seal.content());
    store(overlay, keys::order(order.id()), order);
    return {order.id(),
            {hex_fact("content", seal.content()), hex_fact("root", seal.root()),
             fact("length", seal.length()), fact("release_deadline", deadline)}};
}

}  // namespace sanquan::contracts
