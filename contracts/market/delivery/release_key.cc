// ReleaseKey 公布密钥: the seller publishes the key of the confirmed copy, which delivers the order.
//
// SECURITY: a refused release shows the key too. So only the deadline and the seller's own mistakes refuse it, and no freeze,
// requirement, postcondition or quota does. Those had their say at the confirmation, and a freeze still holds up the settlement.
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/market/delivery/handover.h"
#include "contracts/market/delivery/sealed_orders.h"
#include "contracts/market/market_rules.h"
#include "ledger/model/sealed_keys.h"

namespace sanquan::contracts {

Verdict ReleaseKeyContract::preflight(const Operation& operation, const Context& /*context*/) {
    SANQUAN_TRY_PASS(check_copy(operation.root(), operation.length()));
    return check_digest("key", operation.key());
}

Verdict ReleaseKeyContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const Operation& release = stage.operation;
    const auto [order, verdict] = find_order(view, release.order());
    if (verdict.refused()) {
        return verdict;
    }
    SANQUAN_TRY_PASS(require_seller(order, stage.context));
    SANQUAN_TRY_PASS(require_sealed(view, order.id()));
    SANQUAN_TRY_PASS(require_order_status(order, wire::FUNDED));
    const auto deadline = release_deadline(view, order);
    if (!deadline) {
        return refuse(Code::kCopyNotConfirmed, {fact("order", order.id())});
    }
    // Otherwise a seller could send a wrong key once the buyer has stopped watching.
    SANQUAN_TRY_PASS(require_before("release_deadline", *deadline, stage.context.time));
    const auto seal = find_seal(view, order.id());
    if (release.root() != seal->root() || release.length() != seal->length()) {
        return refuse(Code::kCopyMismatch,
                      {hex_fact("root", release.root()), fact("length", release.length())},
                      {fact("operation", "cancel_order")});
    }
    return kPass;
}

Outcome ReleaseKeyContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    auto order = find_order(overlay, stage.operation.order()).record;
    wire::SealedOrderRecord seal = *find_seal(overlay, order.id());
    seal.set_key(stage.operation.key());
    store(overlay, keys::sealed_order(order.id()), seal);
    return begin_acceptance(overlay, stage.context, std::move(order));
}

}  // namespace sanquan::contracts
