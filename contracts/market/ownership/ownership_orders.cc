#include "contracts/market/ownership/ownership_orders.h"

#include <algorithm>
#include <utility>

#include "contracts/core/explain.h"
#include "contracts/core/rules.h"
#include "contracts/core/running_periods.h"
#include "contracts/market/disputes/complaint_time.h"
#include "contracts/market/disputes/disputes.h"
#include "contracts/market/market_gate.h"
#include "contracts/market/ownership/trade_ownership.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/pledges.h"
#include "contracts/rights/revenue/revenue_terms.h"
#include "contracts/rights/sources.h"
#include "ledger/codec/state_ownership.pb.h"
#include "ledger/model/ownership_keys.h"
#include "ledger/model/split_keys.h"

namespace sanquan::contracts {
namespace {

bool have_pledges_changed(const ReadView& view, const Context& context,
                          const wire::OrderRecord& order) {
    const auto sale = peek_existing<tables::OrderSale>(view, order.id());
    const std::set<std::string> signers(sale->signers().begin(), sale->signers().end());
    return state_of_pledges(view, context, order.asset(), signers) != sale->sources();
}

}  // namespace

Bytes reserve_key(const wire::AssetRecord& asset) {
    return keys::order_reserve(asset.content(), asset.owners(0).organisation());
}

Shared<wire::OrderRecord> reserving_order(const ReadView& view, const wire::AssetRecord& asset) {
    const auto reserved = asset.content().empty()
                              ? nullptr
                              : peek<tables::OrderReserve>(view, in_hex(asset.content()),
                                                           asset.owners(0).organisation());
    return reserved ? peek_existing<tables::Order>(view, reserved->subject()) : nullptr;
}

Bytes state_of_pledges(const ReadView& view, const Context& context, const std::string& code,
                       const std::set<std::string>& signers) {
    const auto record_of = [&](const std::string& asset) {
        return or_blank(peek<tables::GrantSource>(view, asset));
    };
    Bytes state = std::to_string(record_of(code)->pledged_until_ms());
    for (const RoyaltySource& source : royalty_sources_of(view, code, "")) {
        const bool is_revoked = std::ranges::any_of(
            source_chain(view, source.grant),
            [&](const GrantLink& link) { return signers.contains(link.record->revoked_by()); });
        const bool is_given_up =
            has_ended(source.record->status()) && source.record->appeal_ends_ms() == 0;
        state += is_revoked ? "!" : "/";
        if (!is_given_up && can_pledge(view, context, *source.record, signers)) {
            state += std::to_string(record_of(source.asset)->number());
        }
    }
    return state;
}

Verdict may_pass_ownership(const ReadView& view, const Context& context,
                           const wire::OrderRecord& order) {
    const std::string& code = order.asset();
    // A buyer's program settles without asking, so its signature here would be no consent to a change.
    if (have_pledges_changed(view, context, order)) {
        return refuse(Code::kSaleChanged, {fact("asset", code)},
                      {fact("operation", "cancel_order")});
    }
    // The sale was judged at its delivery, which cannot be taken back. As with a licence, the escrow deals with later stops.
    if (order.status() != wire::FUNDED) {
        return kPass;
    }
    return may_sell(view, context, code, *peek_asset(view, code), "", order.buyer(),
                    kSourceGrantsMax);
}

std::vector<Fact> pass_ownership(Overlay& overlay, const Context& context,
                                 const wire::OrderRecord& order) {
    wire::TradeOwnership sale;
    sale.set_asset(order.asset());
    sale.set_buyer(order.buyer());
    wire::AssetRecord asset = load_asset(overlay, order.asset());
    const wire::AssetStatus status = asset.status();
    asset.set_status(wire::ASSET_CERTIFIED);
    std::vector<Fact> facts{fact("asset", order.asset()), fact("owner", order.buyer())};
    convey_asset(overlay, context, sale, std::move(asset), facts);
    // A stopped or cancelled asset passes as it is, so that its buyer can appeal.
    if (!is_certified(status)) {
        wire::AssetRecord stopped = load_asset(overlay, order.asset());
        stopped.set_status(status);
        store(overlay, keys::asset(order.asset()), stopped);
    }
    return facts;
}

bool is_overdue_sale(const ReadView& view, const Context& context, const wire::OrderRecord& order) {
    if (!sells_ownership(order) || order.status() == wire::SETTLED ||
        order.status() == wire::REFUNDED ||
        (context.sender != order.buyer() && context.sender != order.seller())) {
        return false;
    }
    const auto ruling = pending_ruling(view, context, order);
    const bool is_ripe =
        ruling ? context.time >= ruling->final_from
               : order.status() == wire::DELIVERED || order.status() == wire::DELIVERY_ACCEPTED;
    // SECURITY: a confirmed copy is not among these, because its key may be on the way.
    if ((is_ripe || (order.status() == wire::FUNDED && order.delivered().empty())) &&
        have_pledges_changed(view, context, order)) {
        return true;
    }
    return is_ripe && context.time > period_end(view, context, Parameter::kComplaintPeriods,
                                                complaint_deadline(view, context, order),
                                                TimeMs{order.placed_ms()});
}

}  // namespace sanquan::contracts
