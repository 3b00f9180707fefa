#include "contracts/market/stranded_orders.h"

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/periods.h"
#include "contracts/core/rules.h"
#include "contracts/market/disputes.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/stops.h"
#include "ledger/model/asset_code.h"

namespace sanquan::contracts {
namespace {

// Such a buyer pays for a delivery in any case. Otherwise it could cancel the asset and keep both data and money.
bool buyer_judges_asset(const ReadView& view, const Context& context,
                        const wire::OrderRecord& order) {
    return holds_role(view, context, order.buyer(), wire::INFORMATISATION_AUTHORITY) ||
           holds_role(view, context, order.buyer(), wire::SECTOR_AUTHORITY,
                      sector_of(order.asset()));
}

}  // namespace

TimeMs decision_deadline(const ReadView& view, const Context& context,
                         const wire::OrderRecord& order) {
    return add_periods(view, context.chain.profile, TimeMs{order.acceptance_deadline_ms()},
                       parameter(view, context, Parameter::kComplaintPeriods));
}

Verdict require_usable(const ReadView& view, const Context& context,
                       const wire::OrderRecord& order) {
    if (!context.has(Change::kPaidTimeStandsStill) || !order.has_price() ||
        !is_use_stopped(view, context, order.asset()) || buyer_judges_asset(view, context, order)) {
        return kPass;
    }
    Verdict verdict = certified(view, context, order.asset());
    if (verdict.refused() && verdict.refusal().code == Code::kAssetEnded) {
        verdict.refusal().would_pass.push_back(fact("operation", "cancel_order"));
    }
    // An objection has no end of its own. The seller is paid at last, and the licence waits for the decision.
    if (verdict.refused() && verdict.refusal().code == Code::kAssetObjected) {
        const TimeMs deadline = decision_deadline(view, context, order);
        if (context.time > deadline) {
            return kPass;
        }
        verdict.refusal().would_pass.push_back(fact("block_time after", deadline));
    }
    return verdict;
}

std::optional<TimeMs> refundable_after(const ReadView& view, const Context& context,
                                       const wire::OrderRecord& order) {
    if (!context.has(Change::kStrandedOrdersRefunded) || order.status() == wire::SETTLED ||
        order.status() == wire::REFUNDED) {
        return std::nullopt;
    }
    if (const auto asset = load_asset(view, order.asset()); has_ended(asset.status())) {
        if (order.status() == wire::FUNDED || context.sender == order.seller()) {
            return TimeMs{0};
        }
        // A seller that has delivered is paid if an appeal restores the asset.
        if (!buyer_judges_asset(view, context, order)) {
            return TimeMs{asset.appeal_ends_ms()};
        }
    }
    if (order.status() != wire::COMPLAINED) {
        return std::nullopt;
    }
    if (const auto ruling = pending_ruling(view, context, order)) {
        return ruling->refund_basis_points == kBasisPointsWhole
                   ? std::optional(TimeMs{ruling->final_from.value - 1})
                   : std::nullopt;
    }
    // The seller chose the exchange, so it bears the risk of the exchange's silence.
    return decision_deadline(view, context, order);
}

}  // namespace sanquan::contracts
