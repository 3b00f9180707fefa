// OpenMeter 开立计量账户: the buyer of calls puts a deposit into escrow and names the key that signs its running totals.
//
// The calls are judged here and at the gate, as one use. A claim only pays for them. /v1/access tries this operation out
// again, so whatever would refuse a new meter also stops the calls of an open one.
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/earlier_rules/market/before_4_gate.h"
#include "contracts/market/meters/meters.h"
#include "contracts/money/balances.h"
#include "contracts/money/deposit_records.h"
#include "contracts/money/meter_records.h"
#include "contracts/rights/grants/record_use.h"
#include "ledger/model/meter_keys.h"
#include "ledger/model/meter_messages.h"
#include "ledger/model/wire_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: every client's numbers hold a count exactly.
constexpr std::uint64_t kMeterCallsMax = 1'000'000'000'000;

wire::MeterRecord new_meter(const wire::OpenMeter& operation, const wire::OrderRecord& order,
                            const Context& context, const ReadView& view) {
    wire::MeterRecord meter;
    meter.set_id(make_id("MT", context));
    meter.set_status(wire::METER_OPEN);
    meter.set_order(order.id());
    meter.set_grant(order.usage_grant());
    meter.set_listing(order.listing());
    meter.set_asset(order.asset());
    meter.set_buyer(order.buyer());
    meter.set_seller(order.seller());
    *meter.mutable_key() = operation.key();
    meter.set_calls(operation.calls());
    if (operation.has_deposit()) {
        *meter.mutable_deposit() = operation.deposit();
        *meter.mutable_paid() = make_money(operation.deposit().currency(), Amount());
    }
    meter.set_opened_ms(context.time.value);
    meter.set_until_ms(operation.until_ms());
    meter.set_claim_until_ms(operation.until_ms() +
                             parameter(view, context, Parameter::kMeterClaimMs));
    meter.set_purpose(operation.purpose().empty() ? order.purpose() : operation.purpose());
    meter.set_recipient(operation.recipient());
    meter.set_spatial(operation.spatial());
    return meter;
}

Verdict check_deposit(const wire::OpenMeter& operation, const wire::CallOffer& offer) {
    const Result<Amount> cost = cost_of_calls(offer, operation.calls());
    if (!cost) {
        return refuse(cost.error(), "deposit");
    }
    const wire::Money wanted = make_money(offer.price().currency(), *cost);
    return same_price(operation.deposit(), wanted)
               ? kPass
               : refuse(Code::kMeterDeposit, {fact("deposit", price_text(operation.deposit()))},
                        {fact("deposit", price_text(wanted))});
}

}  // namespace

Verdict OpenMeterContract::preflight(const Operation& operation, const Context& context) {
    SANQUAN_TRY_PASS(check_reference(operation.reference()));
    SANQUAN_TRY_PASS(
        check_use_words(operation.purpose(), operation.recipient(), operation.spatial()));
    if (operation.calls() == 0 || operation.calls() > kMeterCallsMax) {
        return refuse(Code::kMeterTerms, {fact("calls", operation.calls())},
                      {fact("calls", "1 to " + std::to_string(kMeterCallsMax))});
    }
    if (operation.until_ms() <= context.time.value) {
        return refuse(Code::kMeterTerms, {fact("until", TimeMs{operation.until_ms()}),
                                          fact("block_time", context.time)});
    }
    const Result<PublicKey> key = from_wire(operation.key());
    SANQUAN_TRY_PASS(key ? pass_or_refuse(check_key_admissible(*key), "key")
                         : refuse(key.error(), "key"));
    return operation.has_deposit() ? check_money(operation.deposit()) : kPass;
}

Verdict OpenMeterContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const Operation& operation = stage.operation;
    const Context& context = stage.context;
    SANQUAN_TRY_PASS(
        require_unused_reference(view, context, kMeterReference, operation.reference()));
    if (operation.until_ms() - context.time.value >
        parameter(view, context, Parameter::kOrderDeadlineMsMax)) {
        return refuse(Code::kMeterTerms, {fact("until", TimeMs{operation.until_ms()})},
                      {parameter_fact(view, context, Parameter::kOrderDeadlineMsMax)});
    }
    const auto [order, verdict] = find_order(view, operation.order());
    SANQUAN_TRY_PASS(verdict);
    SANQUAN_TRY_PASS(require_buyer(order, context));
    const auto offer = find_call_offer(view, order.listing());
    if (!offer) {
        return refuse(Code::kCallsNotOffered, {fact("listing", order.listing())});
    }
    SANQUAN_TRY_PASS(require_order_status(order, wire::SETTLED));
    SANQUAN_TRY_PASS(check_deposit(operation, *offer));
    SANQUAN_TRY_PASS(require_active(view, context, order.seller()));
    const wire::MeterRecord meter = new_meter(operation, order, context, view);
    SANQUAN_TRY_PASS(check_metered_use(use_of(view, meter), context, view));
    SANQUAN_TRY_PASS(require_calls_covered(view, order.id()));
    if (offer->has_price()) {
        if (!context.has(Change::kGateDecidesGiving)) {
            SANQUAN_TRY_PASS(may_sell_calls_before_4(view, context, order.listing()));
        }
        SANQUAN_TRY_PASS(require_funds(view, context.sender, operation.deposit()));
    }
    return require_new(view, keys::meter(meter.id()));
}

Outcome OpenMeterContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const Operation& operation = stage.operation;
    const wire::MeterRecord meter =
        new_meter(operation, find_order(overlay, operation.order()).record, stage.context, overlay);
    Outcome outcome{meter.id(),
                    {fact("status", "OPEN"), fact("asset", meter.asset()),
                     fact("calls", meter.calls()), fact("until", TimeMs{meter.until_ms()})}};
    if (meter.has_deposit()) {
        debit(overlay, meter.buyer(), meter.deposit());
        outcome.facts.push_back(fact("escrow", price_text(meter.deposit())));
    }
    if (reserves_uses(overlay, meter)) {
        const Bytes key = keys::use(meter.grant());
        auto usage = load<wire::UsageRecord>(overlay, key).value_or(wire::UsageRecord());
        usage.set_count(usage.count() + meter.calls());
        store(overlay, key, usage);
    }
    store_meter(overlay, meter);
    use_reference(overlay, stage.context, kMeterReference, operation.reference(), meter.id());
    return outcome;
}

}  // namespace sanquan::contracts
