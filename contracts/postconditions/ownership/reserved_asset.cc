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
#include "contracts/postconditions/doors.h"
#include "contracts/postconditions/ownership/handover.h"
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

Verdict require_buyers_leave(const Passage& passage, std::string_view code) {
    const auto order = reserving_order(passage.overlay, *peek_asset(passage.overlay, code));
    return !order || passage.context.signers.contains(order->buyer()) ? kPass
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

// Tries the settlement's change of owners, so that nobody pays or delivers for a sale that another door would refuse.
Verdict rehearse_sale(const ReadView& view, const Context& now, const wire::OrderRecord& order) {
    const std::set<std::string> signers{order.seller()};
    const Context context{now.chain,           now.height,     now.time, now.transaction,
                          now.operation_index, order.seller(), signers,  now.rules};
    Overlay scratch(view);
    scratch.begin();
    const Overlay::Position start = scratch.position();
    Outcome outcome{order.id(), pass_ownership(scratch, context, order)};
    Passage trial(wire::Operation::default_instance(), context, scratch, start, outcome);
    SANQUAN_TRY_PASS(pass_content_door(trial));
    return pass_stop_door(trial);
}

// A buyer that has the data gets its money back without a complaint only if it cannot get the asset.
Verdict require_failed_sale(const Passage& passage, const wire::OrderRecord& order) {
    const ReadView& view = passage.before();
    const Context& context = passage.context;
    if (!passage.operation.has_cancel_order() || !is_overdue_sale(view, context, order) ||
        context.time > refundable_after(view, context, order).value_or(context.time)) {
        return kPass;
    }
    if (may_pass_ownership(view, context, order).passed() &&
        rehearse_sale(view, context, order).passed()) {
        return refuse(Code::kOrderStatus,
                      {fact("order.status", wire::OrderStatus_Name(order.status()))},
                      {fact("operation", "settle_order")});
    }
    return kPass;
}

Verdict guard_reserved_order(Passage& passage, const Written<wire::OrderRecord>& written) {
    const wire::OrderRecord& order = *written.after;
    const ReadView& view = passage.overlay;
    const bool commits =
        !written.before || (written.before->delivered().empty() && !order.delivered().empty());
    if (!sells_ownership(order)) {
        const Verdict verdict = commits ? require_buyers_leave(passage, order.asset()) : kPass;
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
        return rehearse_sale(view, passage.context, order);
    }
    if (written.before->status() == order.status() ||
        (order.status() != wire::SETTLED && order.status() != wire::REFUNDED)) {
        return kPass;
    }
    passage.overlay.erase(reserve_key(*peek_asset(passage.before(), order.asset())));
    return require_failed_sale(passage, *written.before);
}

Verdict guard_reserved_record(Passage& passage, const Written<wire::AssetRecord>& asset) {
    if (!asset.before || !asset.after || asset.before->certificate().empty()) {
        return kPass;
    }
    const wire::AssetRecord& was = *asset.before;
    const wire::AssetRecord& is = *asset.after;
    const bool has_new_content = was.content() != is.content();
    if (has_new_content || !have_same_owners(was, is)) {
        return reserving_order(passage.overlay, was) ||
                       (has_new_content && reserving_order(passage.overlay, is))
                   ? refuse_reserved(asset.id)
                   : kPass;
    }
    const bool is_spoiled =
        !has_ended(was.status()) &&
        (has_ended(is.status()) || is.open_objections() > was.open_objections() ||
         is.source_class() != was.source_class() || is.access() != was.access() ||
         is.processings() != was.processings());
    return is_spoiled && share_of(was, passage.context.sender) > 0
               ? require_buyers_leave(passage, asset.id)
               : kPass;
}

Verdict guard_reserved_grant(Passage& passage, const Written<wire::GrantRecord>& written) {
    // The licence of an order was judged at its delivery. A grant that an appeal restores is new to the buyer.
    const bool is_new =
        !written.before || (written.before->revoked_ms() != 0 && written.after->revoked_ms() == 0);
    if (!is_new || !written.after->order().empty()) {
        return kPass;
    }
    const wire::GrantRecord& grant = *written.after;
    const Verdict verdict = require_buyers_leave(passage, grant.asset());
    return verdict.refused() && comes_from_owners(passage.overlay, grant.asset(), grant.parent())
               ? verdict
               : kPass;
}

Verdict guard_reserved_copy(Passage& passage, const Written<wire::StatementRecord>& statement) {
    if (statement.before || statement.after->terms().form() != kCopyConsentForm) {
        return kPass;
    }
    const Bytes digest =
        from_hex(statement_value(statement.after->terms(), "digest")).value_or(Bytes());
    for (const wire::ContentHolder& holder : holders_of(passage.overlay, digest)) {
        SANQUAN_TRY_PASS(require_buyers_leave(passage, lead_of(passage.overlay, holder.asset())));
    }
    return kPass;
}

}  // namespace

Verdict guard_reserved_assets(Passage& passage) {
    const auto guard_terms = [](Passage& same, const auto& written) {
        return require_buyers_leave(same, written.id);
    };
    // Orders come first, because a settlement frees its asset.
    SANQUAN_TRY_PASS(passage.each<tables::Order>(guard_reserved_order));
    SANQUAN_TRY_PASS(passage.each<tables::Asset>(guard_reserved_record));
    SANQUAN_TRY_PASS(passage.each<tables::Grant>(guard_reserved_grant));
    SANQUAN_TRY_PASS(passage.each<tables::Statement>(guard_reserved_copy));
    SANQUAN_TRY_PASS(passage.each<tables::Derivation>(guard_terms));
    return passage.each<tables::Channel>(guard_terms);
}

}  // namespace sanquan::contracts
