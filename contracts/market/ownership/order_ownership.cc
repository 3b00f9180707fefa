// OrderOwnership 订购资产: the owners sell a whole asset with its data. It is judged like an immediate sale, but the price
// waits in the escrow of an order (ownership_orders.h).
#include <algorithm>
#include <cstdint>
#include <set>
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/rules.h"
#include "contracts/core/working_days.h"
#include "contracts/gate/hosting.h"
#include "contracts/market/delivery/sealed_orders.h"
#include "contracts/market/listings/sealed_offer.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/ownership/ownership_orders.h"
#include "contracts/market/ownership/trade_ownership.h"
#include "contracts/money/balances.h"
#include "contracts/parties/identity.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/channels.h"
#include "ledger/model/split_keys.h"

namespace sanquan::contracts {
namespace {

constexpr std::uint64_t kUsualSalePeriodMs = std::uint64_t{7} * 24 * 60 * 60 * 1000;

wire::TradeOwnership sale_in(const wire::OrderOwnership& operation) {
    wire::TradeOwnership sale;
    sale.set_asset(operation.asset());
    sale.set_seller(operation.seller());
    sale.set_buyer(operation.buyer());
    *sale.mutable_price() = operation.price();
    sale.set_client_reference(operation.client_reference());
    sale.set_content(operation.content());
    sale.set_grants(operation.grants());
    return sale;
}

struct SalePeriods {
    std::uint64_t delivery_ms = 0;
    std::uint64_t acceptance_ms = 0;
};

SalePeriods periods_of_sale(const wire::OrderOwnership& operation, const Context& context,
                            const ReadView& view) {
    const std::uint64_t usual =
        std::min({kUsualSalePeriodMs, parameter(view, context, Parameter::kAcceptanceMsMax),
                  parameter(view, context, Parameter::kOrderDeadlineMsMax) / 2});
    return {operation.delivery_ms() == 0 ? usual : operation.delivery_ms(),
            operation.acceptance_ms() == 0 ? usual : operation.acceptance_ms()};
}

Verdict check_periods_of_sale(const SalePeriods& periods, const Context& context,
                              const ReadView& view) {
    if (periods.acceptance_ms > parameter(view, context, Parameter::kAcceptanceMsMax)) {
        return refuse(Code::kAcceptanceTooLong, {fact("acceptance_ms", periods.acceptance_ms)},
                      {parameter_fact(view, context, Parameter::kAcceptanceMsMax)});
    }
    const std::uint64_t longest = parameter(view, context, Parameter::kOrderDeadlineMsMax);
    return periods.delivery_ms <= longest - std::min(longest, periods.acceptance_ms)
               ? kPass
               : refuse(Code::kOrderDeadlines, {fact("field", "delivery_ms")},
                        {parameter_fact(view, context, Parameter::kOrderDeadlineMsMax)});
}

Verdict check_exchange_and_fees(const wire::OrderOwnership& operation, const Context& context,
                                const ReadView& view) {
    if (!holds_role(view, context, operation.exchange(), wire::EXCHANGE)) {
        return refuse(Code::kNotTheExchange, {fact("exchange", operation.exchange())},
                      {fact("exchange", "an organisation with the role exchange")});
    }
    wire::CreateListing venue;
    venue.set_asset(operation.asset());
    venue.set_exchange(operation.exchange());
    SANQUAN_TRY_PASS(require_impartial_exchange(view, venue, operation.buyer()));
    for (const wire::SplitShare& fee : operation.fees()) {
        // A tax paid to one of the sellers would come out of the others' parts.
        const auto payee = find_organisation(view, fee.organisation());
        const bool levies_tax =
            payee && payee->kind() == wire::GOVERNMENT_BODY &&
            share_of(*peek_asset(view, operation.asset()), fee.organisation()) == 0;
        if (fee.part() == wire::TAX ? !levies_tax : fee.organisation() != operation.exchange()) {
            return refuse(Code::kSplitPayee, {fact("part", wire::SplitPart_Name(fee.part())),
                                              fact("payee", fee.organisation())});
        }
    }
    return kPass;
}

wire::OrderRecord order_for_asset(const wire::OrderOwnership& operation, const Context& context,
                                  const ReadView& view) {
    const SalePeriods periods = periods_of_sale(operation, context, view);
    wire::OrderRecord order;
    order.set_id(make_id("O", context));
    order.set_asset(operation.asset());
    order.set_buyer(operation.buyer());
    order.set_seller(operation.seller());
    order.set_exchange(operation.exchange());
    order.set_status(wire::FUNDED);
    *order.mutable_price() = operation.price();
    order.set_placed_ms(context.time.value);
    order.set_delivery_deadline_ms(
        reach_working_day(view, context, TimeMs{context.time.value + periods.delivery_ms}).value);
    order.set_acceptance_deadline_ms(order.delivery_deadline_ms() + periods.acceptance_ms);
    return order;
}

}  // namespace

Verdict OrderOwnershipContract::preflight(const Operation& operation, const Context& context) {
    SANQUAN_TRY_PASS(TradeOwnershipContract::preflight(sale_in(operation), context));
    SANQUAN_TRY_PASS(check_price(operation.price()));
    std::uint64_t sum = 0;
    wire::SplitPart previous = wire::SPLIT_PART_UNSPECIFIED;
    for (const wire::SplitShare& fee : operation.fees()) {
        if (fee.part() <= previous || fee.part() > wire::EXCHANGE_FEE || fee.basis_points() == 0) {
            return refuse(Code::kSplitOrder, {fact("payee", fee.organisation())});
        }
        previous = fee.part();
        sum += fee.basis_points();
    }
    return sum < kBasisPointsWhole ? kPass
                                   : refuse(Code::kBadShares, {fact("basis_points", sum)},
                                            {fact("at_most", kBasisPointsWhole - 1)});
}

Verdict OrderOwnershipContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    // A mandate does not say who will deliver or inspect, so both parties sign.
    SANQUAN_TRY_PASS(require_signer(view, context, operation.seller()));
    SANQUAN_TRY_PASS(require_signer(view, context, operation.buyer()));
    wire::Operation at_once;
    *at_once.mutable_trade_ownership() = sale_in(operation);
    SANQUAN_TRY_PASS(check_sale_of_asset(at_once.trade_ownership(), context, view));
    SANQUAN_TRY_PASS(check_identities(at_once, context, view));
    SANQUAN_TRY_PASS(check_channels(at_once, context, view));
    const auto asset = peek_asset(view, operation.asset());
    if (asset->content().empty()) {
        return refuse(Code::kNothingToDeliver, {fact("asset", operation.asset())},
                      {fact("operation", "trade_ownership")});
    }
    if (reserving_order(view, *asset)) {
        return refuse(Code::kAssetReserved, {fact("asset", operation.asset())});
    }
    SANQUAN_TRY_PASS(check_exchange_and_fees(operation, context, view));
    SANQUAN_TRY_PASS(
        check_periods_of_sale(periods_of_sale(operation, context, view), context, view));
    if (operation.sealed()) {
        SANQUAN_TRY_PASS(require_no_host(view, operation.seller()));
        SANQUAN_TRY_PASS(check_sealable(view, context, operation.asset(), asset->content()));
    }
    return require_new(view, keys::order(make_id("O", context)));
}

Outcome OrderOwnershipContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    const auto asset = peek_asset(overlay, operation.asset());
    const wire::OrderRecord order = order_for_asset(operation, context, overlay);
    store(overlay, keys::order(order.id()), order);
    debit(overlay, order.buyer(), order.price());
    wire::EscrowRecord escrow;
    *escrow.mutable_money() = order.price();
    store(overlay, keys::escrow(order.id()), escrow);

    // Nothing that the buyer does may count as spoiling the sale.
    std::set<std::string> sellers = context.signers;
    sellers.erase(order.buyer());
    wire::OwnershipOrderRecord sale;
    *sale.mutable_split() = split_of_sale(overlay, context, sale_in(operation), operation.fees());
    sale.set_content(asset->content());
    sale.set_sources(state_of_pledges(overlay, context, order.asset(), sellers));
    sale.mutable_signers()->Assign(sellers.begin(), sellers.end());
    store(overlay, keys::order_sale(order.id()), sale);
    wire::ReferenceRecord reserved;
    reserved.set_subject(order.id());
    store(overlay, reserve_key(*asset), reserved);
    if (operation.sealed()) {
        seal_order(overlay, order, asset->content());
    }
    use_reference(overlay, context, kTradeReference, operation.client_reference(), order.id());
    return {order.id(),
            {fact("status", "FUNDED"), fact("asset", order.asset()),
             fact("escrow", price_text(order.price())),
             fact("delivery_deadline", TimeMs{order.delivery_deadline_ms()})}};
}

}  // namespace sanquan::contracts
