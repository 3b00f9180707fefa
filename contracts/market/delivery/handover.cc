#include "contracts/market/delivery/handover.h"

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/order_terms.h"
#include "contracts/market/ownership/ownership_orders.h"
#include "contracts/rights/content/content_verdicts.h"
#include "contracts/rights/editions/earlier_content.h"
#include "contracts/rights/grants/reservation.h"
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
    const auto asset = peek_existing<tables::Asset>(view, order.asset());
    return delivered != asset->content() && delivered == ordered_content(view, order, *asset);
}

}  // namespace

Verdict check_handover(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                       const Bytes& content) {
    SANQUAN_TRY_PASS(require_order_status(order, wire::FUNDED));
    SANQUAN_TRY_PASS(
        require_before("delivery_deadline", TimeMs{order.delivery_deadline_ms()}, context.time));
    SANQUAN_TRY_PASS(require_not_frozen(view, context, keys::listing(order.listing())));
    SANQUAN_TRY_PASS(may_deliver(view, context, order, content));
    if (is_ordered_earlier_content(view, context, order, content)) {
        return digest_not_banned(view, context, content);
    }
    return check_delivered(view, context, order.asset(), content);
}

void hand_over(Overlay& overlay, const Context& context, wire::OrderRecord& order,
               const Bytes& content) {
    order.set_delivered(content);
    if (sells_ownership(order)) {
        return;
    }
    note_revision(overlay, context, order.asset());
    reserve(promised_licence(overlay, order), overlay);
}

Outcome begin_acceptance(Overlay& overlay, const Context& context, wire::OrderRecord&& order) {
    order.set_status(wire::DELIVERED);
    order.set_acceptance_deadline_ms(acceptance_deadline(overlay, context, order).value);
    spend_negotiation(overlay, order.id());
    Outcome outcome{order.id(),
                    {fact("status", "DELIVERED"), hex_fact("delivered", order.delivered())}};
    if (context.has(Change::kAcceptanceBounded)) {
        outcome.facts.push_back(
            fact("acceptance_deadline", TimeMs{order.acceptance_deadline_ms()}));
    }
    store_shared(overlay, keys::order(outcome.subject), std::move(order));
    return outcome;
}

}  // namespace sanquan::contracts
