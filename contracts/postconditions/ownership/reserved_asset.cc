// While an order for an asset is open, its owners and content stay as they are, and the sellers add no burden without the
// buyer. Offices keep their powers.
#include <algorithm>
#include <set>
#include <string>
#include <string_view>

#include "contracts/core/explain.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/stranded_orders.h"
#include "contracts/market/ownership/ownership_orders.h"
#include "contracts/policy/statements.h"
#include "contracts/postconditions/ownership/handover.h"
#include "contracts/postconditions/postconditions.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/content/content_claims.h"
#include "contracts/rights/content/content_ties.h"
#include "contracts/rights/grants/grant_chain.h"

namespace sanquan::contracts {
namespace {

Verdict refuse_reserved(std::string_view code) {
    return refuse(Code::kAssetReserved, {fact("asset", code)});
}

Verdict require_buyers_leave(const WriteSet& writes, std::string_view code) {
    const auto order = reserving_order(writes.overlay, *peek_asset(writes.overlay, code));
    return !order || writes.context.signers.contains(order->buyer()) ? kPass
                                                                     : refuse_reserved(code);
}

// Whether what is given under `grant` comes from the owners. Other operators keep their rights after the sale, and so before it.
bool comes_from_owners(const ReadView& view, const std::string& code, const std::string& grant) {
    const auto asset = peek_asset(view, code);
    return grant.empty() ||
           std::ranges::any_of(term_chain(view, grant), [&](const GrantLink& link) {
               return share_of(*asset, link.record->holder()) > 0;
           });
}

// Tries the settlement's change of owners, so that nobody pays or delivers for a sale that another postcondition would refuse.
Verdict simulate_sale(const ReadView& view, const Context& now, const wire::OrderRecord& order) {
    const std::set<std::string> signers{order.seller()};
    const Context context{now.chain,           now.height,     now.time, now.transaction,
                          now.operation_index, order.seller(), signers,  now.rules};
    Overlay scratch(view);
    scratch.begin();
    const Overlay::Position start = scratch.position();
    Outcome outcome{order.id(), pass_ownership(scratch, context, order)};
    WriteSet simulated(wire::Operation::default_instance(), context, scratch, start, outcome);
    SANQUAN_TRY_PASS(check_content_postcondition(simulated));
    return check_stop_postcondition(simulated);
}

// A buyer that has the data gets its money back without a complaint only if it cannot get the asset.
Verdict require_failed_sale(const WriteSet& writes, const wire::OrderRecord& order) {
    const ReadView& view = writes.before();
    const Context& context = writes.context;
    if (!writes.operation.has_cancel_order() || !is_overdue_sale(view, context, order) ||
        context.time > refundable_after(view, context, order).value_or(context.time)) {
        return kPass;
    }
    if (may_pass_ownership(view, context, order).passed() &&
        simulate_sale(view, context, order).passed()) {
        return refuse(Code::kOrderStatus,
                      {fact("order.status", wire::OrderStatus_Name(order.status()))},
                      {fact("operation", "settle_order")});
    }
    return kPass;
}

Verdict guard_reserved_order(WriteSet& writes, const Written<wire::OrderRecord>& written) {
    const wire::OrderRecord& order = *written.after;
    const ReadView& view = writes.overlay;
    const bool commits =
        !written.before || (written.before->delivered().empty() && !order.delivered().empty());
    if (!sells_ownership(order)) {
        const Verdict verdict = commits ? require_buyers_leave(writes, order.asset()) : kPass;
        return verdict.refused() && comes_from_owners(view, order.asset(),
                                                      listing_of(view, order)->terms().grant())
                   ? verdict
                   : kPass;
    }
    if (commits) {
        const Bytes content = peek_asset(view, order.asset())->content();
        if (written.before && order.delivered() != content) {
            return refuse(Code::kContentNotOrdered, {hex_fact("delivered", order.delivered())},
                          {hex_fact("delivered", content)});
        }
        return simulate_sale(view, writes.context, order);
    }
    if (written.before->status() == order.status() ||
        (order.status() != wire::SETTLED && order.status() != wire::REFUNDED)) {
        return kPass;
    }
    writes.overlay.erase(reserve_key(*peek_asset(writes.before(), order.asset())));
    return require_failed_sale(writes, *written.before);
}

Verdict guard_reserved_record(WriteSet& writes, const Written<wire::AssetRecord>& asset) {
    if (!asset.before || !asset.after || asset.before->certificate().empty()) {
        return kPass;
    }
    const wire::AssetRecord& was = *asset.before;
    const wire::AssetRecord& is = *asset.after;
    const bool has_new_content = was.content() != is.content();
    if (has_new_content || !have_same_owners(was, is)) {
        return reserving_order(writes.overlay, was) ||
                       (has_new_content && reserving_order(writes.overlay, is))
                   ? refuse_reserved(asset.id)
                   : kPass;
    }
    const bool is_spoiled =
        !has_ended(was.status()) &&
        (has_ended(is.status()) || is.open_objections() > was.open_objections() ||
         is.source_class() != was.source_class() || is.access() != was.access() ||
         is.processings() != was.processings());
    return is_spoiled && share_of(was, writes.context.sender) > 0
               ? require_buyers_leave(writes, asset.id)
               : kPass;
}

Verdict guard_reserved_grant(WriteSet& writes, const Written<wire::GrantRecord>& written) {
    // The licence of an order was judged at its delivery. A grant that an appeal restores is new to the buyer.
    const bool is_new =
        !written.before || (written.before->revoked_ms() != 0 && written.after->revoked_ms() == 0);
    if (!is_new || !written.after->order().empty()) {
        return kPass;
    }
    const wire::GrantRecord& grant = *written.after;
    const Verdict verdict = require_buyers_leave(writes, grant.asset());
    return verdict.refused() && comes_from_owners(writes.overlay, grant.asset(), grant.parent())
               ? verdict
               : kPass;
}

Verdict guard_reserved_copy(WriteSet& writes, const Written<wire::StatementRecord>& statement) {
    if (statement.before || statement.after->terms().form() != kCopyConsentForm) {
        return kPass;
    }
    const Bytes digest =
        from_hex(statement_value(statement.after->terms(), "digest")).value_or(Bytes());
    for (const wire::ContentHolder& holder : holders_of(writes.overlay, digest)) {
        SANQUAN_TRY_PASS(require_buyers_leave(writes, lead_of(writes.overlay, holder.asset())));
    }
    return kPass;
}

}  // namespace

Verdict guard_reserved_assets(WriteSet& writes) {
    const auto guard_terms = [](WriteSet& same, const auto& written) {
        return require_buyers_leave(same, written.id);
    };
    // Orders come first, because a settlement frees its asset.
    SANQUAN_TRY_PASS(writes.each<tables::Order>(guard_reserved_order));
    SANQUAN_TRY_PASS(writes.each<tables::Asset>(guard_reserved_record));
    SANQUAN_TRY_PASS(writes.each<tables::Grant>(guard_reserved_grant));
    SANQUAN_TRY_PASS(writes.each<tables::Statement>(guard_reserved_copy));
    SANQUAN_TRY_PASS(writes.each<tables::Derivation>(guard_terms));
    return writes.each<tables::Channel>(guard_terms);
}

}  // namespace sanquan::contracts
