// Deliver 交付: the seller states the digest of what it handed over, before the delivery deadline, of data that may
// still be traded, under a right that it still has.
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/order_terms.h"
#include "contracts/rights/content_verdicts.h"
#include "contracts/rights/earlier_content.h"
#include "contracts/rights/reservation.h"
#include "contracts/rights/revision.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

// What the buyer ordered stays deliverable when the asset is processed meanwhile.
bool is_ordered_earlier_content(const ReadView& view, const Context& context,
                                const wire::OrderRecord& order, const Bytes& delivered) {
    if (!context.has(Change::kRightsFollowContent)) {
        return false;
    }
    const auto asset = peek_existing<wire::AssetRecord>(view, keys::asset(order.asset()));
    return delivered != asset->content() &&
           delivered == content_at(view, order.asset(), *asset, TimeMs{order.placed_ms()});
}

}  // namespace

Verdict DeliverContract::preflight(const Operation& operation, const Context& /*context*/) {
    return check_digest("delivered", operation.delivered());
}

Verdict DeliverContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto [order, verdict] = find_order(view, stage.operation.order());
    if (verdict.refused()) {
        return verdict;
    }
    SANQUAN_TRY_PASS(require_seller(order, stage.context));
    SANQUAN_TRY_PASS(require_order_status(order, wire::FUNDED));
    SANQUAN_TRY_PASS(require_before("delivery_deadline", TimeMs{order.delivery_deadline_ms()},
                                    stage.context.time));
    SANQUAN_TRY_PASS(require_not_frozen(view, stage.context, keys::listing(order.listing())));
    SANQUAN_TRY_PASS(may_deliver(view, stage.context, order));
    if (is_ordered_earlier_content(view, stage.context, order, stage.operation.delivered())) {
        return digest_not_banned(view, stage.context, stage.operation.delivered());
    }
    return check_delivered(view, stage.context, order.asset(), stage.operation.delivered());
}

Outcome DeliverContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    auto order = find_order(overlay, stage.operation.order()).record;
    note_revision(overlay, stage.context, order.asset());
    order.set_status(wire::DELIVERED);
    order.set_delivered(stage.operation.delivered());
    order.set_acceptance_deadline_ms(acceptance_deadline(overlay, stage.context, order).value);
    spend_negotiation(overlay, order.id());
    store(overlay, keys::order(order.id()), order);
    reserve(promised_licence(overlay, order), overlay);
    Outcome outcome{order.id(),
                    {fact("status", "DELIVERED"), hex_fact("delivered", order.delivered())}};
    if (stage.context.has(Change::kAcceptanceBounded)) {
        outcome.facts.push_back(
            fact("acceptance_deadline", TimeMs{order.acceptance_deadline_ms()}));
    }
    return outcome;
}

}  // namespace sanquan::contracts
