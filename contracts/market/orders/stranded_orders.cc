#include "contracts/market/orders/stranded_orders.h"

#include <algorithm>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/rules.h"
#include "contracts/core/running_periods.h"
#include "contracts/market/delivery/sealed_orders.h"
#include "contracts/market/disputes/complaint_time.h"
#include "contracts/market/disputes/disputes.h"
#include "contracts/market/orders/price_hold.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/model/asset_code.h"

namespace sanquan::contracts {
namespace {

std::optional<TimeMs> refundable_without_hold(const ReadView& view, const Context& context,
                                              const wire::OrderRecord& order) {
    if (!context.has(Change::kStrandedOrdersRefunded) || order.status() == wire::SETTLED ||
        order.status() == wire::REFUNDED) {
        return std::nullopt;
    }
    // SECURITY: whoever sees the key on its way to a block must not be able to cancel first, whatever became of the asset.
    if (const auto deadline = release_deadline(view, order)) {
        return context.sender == order.seller() ? TimeMs{0} : *deadline;
    }
    if (const auto asset = load_asset(view, order.asset()); has_ended(asset.status())) {
        if (order.status() == wire::FUNDED || context.sender == order.seller()) {
            return TimeMs{0};
        }
        // A seller that has delivered is paid if an appeal restores the asset.
        if (!judges_asset(view, context, order.buyer(), order.asset()) &&
            !is_key_out(view, context, order.id())) {
            return TimeMs{asset.appeal_ends_ms()};
        }
    }
    if (order.status() != wire::COMPLAINED) {
        return std::nullopt;
    }
    if (const auto ruling = pending_ruling(view, context, order)) {
        return ruling->refund_basis_points == kBasisPointsWhole
                   ? std::optional(ruling->final_after())
                   : std::nullopt;
    }
    // Wrong bytes could have been proven, so a complaint alone must not give the buyer both data and money.
    if (find_seal(view, order.id())) {
        return std::nullopt;
    }
    // The seller chose the exchange, so it must refer the complaint if the exchange stays silent.
    return decision_deadline(view, context, order);
}

}  // namespace

bool judges_asset(const ReadView& view, const Context& context, const std::string& organisation,
                  const std::string& code) {
    return holds_role(view, context, organisation, wire::INFORMATISATION_AUTHORITY) ||
           holds_role(view, context, organisation, wire::SECTOR_AUTHORITY, sector_of(code));
}

TimeMs decision_deadline(const ReadView& view, const Context& context,
                         const wire::OrderRecord& order) {
    const wire::HearingRecord hearing = hearing_record(view, order);
    if (find_seal(view, order.id()) ? hearing.has_buyer_referral()
                                    : hearing.has_seller_referral()) {
        return TimeMs{kUntilDecided};
    }
    if (order.status() == wire::SETTLED && is_disputed(view, order)) {
        return period_end(view, context, Parameter::kComplaintPeriods, complained_at(view, order));
    }
    return period_end(view, context, Parameter::kComplaintPeriods,
                      complaint_deadline(view, context, order), TimeMs{order.placed_ms()});
}

Verdict require_usable(const ReadView& view, const Context& context,
                       const wire::OrderRecord& order) {
    if (!context.has(Change::kPaidTimeStandsStill) || !order.has_price() ||
        !is_use_stopped(view, context, order.asset()) ||
        judges_asset(view, context, order.buyer(), order.asset())) {
        return kPass;
    }
    Verdict verdict = certified(view, context, order.asset());
    if (verdict.refused() && verdict.refusal().code == Code::kAssetEnded) {
        if (is_key_out(view, context, order.id())) {
            return kPass;
        }
        verdict.refusal().would_pass.push_back(fact("operation", "cancel_order"));
    }
    // An objection has no end of its own. The seller is paid at last, and the licence waits for the decision.
    if (verdict.refused() && verdict.refusal().code == Code::kAssetObjected) {
        const TimeMs deadline = decision_deadline(view, context, order);
        if (context.time > deadline || context.has(Change::kPeriodsKept)) {
            return kPass;
        }
        verdict.refusal().would_pass.push_back(fact("block_time after", deadline));
    }
    return verdict;
}

std::optional<TimeMs> refundable_after(const ReadView& view, const Context& context,
                                       const wire::OrderRecord& order) {
    const auto moment = refundable_without_hold(view, context, order);
    const auto hold = price_hold(view, context, order);
    if (!hold || !hold->is_upheld) {
        return moment;
    }
    const TimeMs after_hold = context.sender == order.seller() ? TimeMs{0} : hold->until;
    return std::min(moment.value_or(after_hold), after_hold);
}

}  // namespace sanquan::contracts
