// RefundOrder 退款: the seller gives the buyer back some of a settled order's price, from its own balance.
//
// Another payee bears its part of the sum only if it signs. A payer that lacks the money may draw what the order's deposit
// still holds for it, because a subscription's seller has been paid nothing in the first month.
#include <algorithm>
#include <string>
#include <vector>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/market/deposits/escrow.h"
#include "contracts/market/listings/fair_split.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/refunds.h"
#include "contracts/money/balances.h"
#include "contracts/money/deposit_records.h"
#include "contracts/rights/revenue/split.h"
#include "ledger/base/limits.h"
#include "ledger/model/holding_keys.h"

namespace sanquan::contracts {
namespace {

PayoutParts payers_of_refund(const ReadView& view, const Context& context,
                             const wire::OrderRecord& order, Amount sum) {
    PayoutParts payers;
    Amount rest = sum;
    if (context.signers.size() > 1) {
        for (const auto& [payee, part] : by_payee(parts_of_order(view, context, order, sum))) {
            if (payee != order.seller() && payee != order.buyer() && !part.is_zero() &&
                context.signers.contains(payee)) {
                payers[payee] = part;
                rest = *rest.minus(part);
            }
        }
    }
    if (!rest.is_zero()) {
        payers[order.seller()] = rest;
    }
    return payers;
}

Amount shortfall_of(const ReadView& view, const std::string& payer, const wire::Money& part) {
    return amount_of(part).minus(balance_of(view, payer, part.currency())).value_or(Amount());
}

void note_borne(wire::RefundRecord& record, const std::string& payer, Amount part) {
    auto& borne = *record.mutable_borne();
    const auto known = std::ranges::find(borne, payer, &wire::SettlementPart::organisation);
    wire::SettlementPart& entry = known == borne.end() ? *borne.Add() : *known;
    entry.set_organisation(payer);
    entry.set_amount(Amount::decode(entry.amount())->plus(part)->encode());
}

// Records what a payer refunded from its own balance, so that a deposit for calls does not return
// it again. Money drawn from the deposit for the refund has already left it, and is not counted.
void note_prepaid(Overlay& overlay, const wire::OrderRecord& order, Amount sum) {
    auto account = load<wire::OrderAccountRecord>(overlay, keys::order_account(order.id()));
    if (account && account->until_ms() == 0 && is_running(deposit_status(overlay, order.id()))) {
        *account->mutable_prepaid() =
            make_money(order.price().currency(), *amount_of(account->prepaid()).plus(sum));
        store(overlay, keys::order_account(order.id()), *account);
    }
}

}  // namespace

Verdict RefundOrderContract::preflight(const Operation& operation, const Context& /*context*/) {
    SANQUAN_TRY_PASS(check_reference(operation.reference()));
    SANQUAN_TRY_PASS(check_optional_name("reason", operation.reason(), limits::kNameBytesMax));
    return check_price(operation.money());
}

Verdict RefundOrderContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    SANQUAN_TRY_PASS(require_unused_reference(view, context, "refund", operation.reference()));
    const auto [order, verdict] = peek_order(view, operation.order());
    SANQUAN_TRY_PASS(verdict);
    SANQUAN_TRY_PASS(require_seller(*order, context));
    SANQUAN_TRY_PASS(require_order_status(*order, wire::SETTLED));
    const std::string& currency = order->price().currency();
    const Amount sum = amount_of(operation.money());
    if (const Amount most = refundable(view, *order);
        operation.money().currency() != currency || sum > most) {
        return refuse(Code::kRefundTooLarge, {fact("refund", price_text(operation.money()))},
                      {fact("refund", price_text(make_money(currency, most)))});
    }
    Amount advanced;
    for (const auto& [payer, amount] : payers_of_refund(view, context, *order, sum)) {
        SANQUAN_TRY_PASS(require_signer(view, context, payer));
        const wire::Money part = make_money(currency, amount);
        const Amount lacking = shortfall_of(view, payer, part);
        advanced = *advanced.plus(lacking);
        if (!lacking.is_zero() && (lacking > part_in_deposit(view, context, *order, payer) ||
                                   advanced > rest_of_deposit(*find_deposit(view, order->id())))) {
            return require_funds(view, payer, part);
        }
    }
    return kPass;
}

Outcome RefundOrderContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    const auto order = peek_order(overlay, operation.order()).record;
    const std::string& currency = order->price().currency();
    const Amount sum = amount_of(operation.money());
    wire::RefundRecord record = *or_blank(peek<tables::Refund>(overlay, order->id()));
    Outcome outcome{order->id(),
                    {fact("asset", order->asset()), fact("refund", price_text(operation.money()))}};
    for (const auto& [payer, amount] : payers_of_refund(overlay, context, *order, sum)) {
        const wire::Money part = make_money(currency, amount);
        const Amount lacking = shortfall_of(overlay, payer, part);
        if (!lacking.is_zero()) {
            advance_from_deposit(overlay, context, *order, payer, lacking, outcome.facts);
        }
        debit(overlay, payer, part);
        note_borne(record, payer, amount);
        note_prepaid(overlay, *order, *amount.minus(lacking));
    }
    credit(overlay, order->buyer(), currency, sum);
    record.set_buyer(order->buyer());
    record.set_seller(order->seller());
    record.set_exchange(order->exchange());
    *record.mutable_refunded() =
        make_money(currency, *refunded_by_seller(overlay, order->id()).plus(sum));
    record.set_refunded_ms(context.time.value);
    store(overlay, keys::refund(order->id()), record);
    use_reference(overlay, context, "refund", operation.reference(), order->id());
    return outcome;
}

}  // namespace sanquan::contracts
