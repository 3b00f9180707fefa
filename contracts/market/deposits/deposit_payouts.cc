#include "contracts/market/deposits/deposit_payouts.h"

#include <algorithm>
#include <cstddef>
#include <string>
#include <vector>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/market/market_rules.h"
#include "contracts/money/balances.h"
#include "contracts/money/deposit_records.h"
#include "contracts/rights/revenue/split.h"
#include "ledger/codec/holding.pb.h"
#include "ledger/model/escrow_keys.h"
#include "ledger/model/holding_keys.h"

namespace sanquan::contracts {
namespace {

// The owners who took over a series join the deposit's payees.
void add_new_payees(wire::DepositRecord& deposit, const Parts& parts) {
    for (auto i = static_cast<std::size_t>(deposit.paid_size()); i < parts.size(); ++i) {
        (*deposit.add_paid() = parts[i]).clear_amount();
    }
}

// One for each share of the deposit.
std::vector<Amount> outstanding_parts(const ReadView& view, const Context& context,
                                      const wire::OrderRecord& order,
                                      const wire::DepositRecord& deposit) {
    const Amount total = *amount_of(deposit.price()).minus(amount_of(deposit.refunded()));
    std::vector<Amount> parts;
    const Parts dues = parts_of_deposit(view, context, order, total);
    for (const wire::SettlementPart& paid : deposit.paid()) {
        const Amount due = *Amount::decode(dues[parts.size()].amount());
        parts.push_back(due.minus(*Amount::decode(paid.amount())).value_or(Amount()));
    }
    return parts;
}

}  // namespace

void store_deposit(Overlay& overlay, const std::string& order, wire::DepositRecord& deposit,
                   TimeMs now) {
    if (const Amount rest = rest_of_deposit(deposit); rest.is_zero()) {
        if (is_running(deposit.status())) {
            deposit.set_status(wire::DEPOSIT_PAID_OUT);
        }
        deposit.set_closed_ms(now.value);
        deposit.clear_open_meters();
        overlay.erase(keys::escrow(order));
    } else {
        wire::EscrowRecord escrow;
        *escrow.mutable_money() = make_money(deposit.price().currency(), rest);
        store(overlay, keys::escrow(order), escrow);
    }
    store(overlay, keys::deposit(order), deposit);
}

void pay_from_deposit(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
                      wire::DepositRecord& deposit, Amount amount, std::vector<Fact>& facts) {
    if (amount.is_zero()) {
        return;
    }
    const std::string& currency = order.price().currency();
    const Amount total = *amount_of(deposit.drawn()).plus(amount);
    deposit.mutable_drawn()->set_amount(total.encode());
    facts.push_back(fact("drawn", price_text(make_money(currency, amount))));
    const Parts dues = parts_of_deposit(overlay, context, order, total);
    add_new_payees(deposit, dues);
    // The seller chose the size of the claim, so it waits when there is not enough for all.
    for (const bool is_seller : {false, true}) {
        for (int i = 0; i < deposit.paid_size(); ++i) {
            wire::SettlementPart& paid = *deposit.mutable_paid(i);
            const Amount before = *Amount::decode(paid.amount());
            const Amount due = *Amount::decode(dues[static_cast<std::size_t>(i)].amount());
            const Amount part = std::min(amount, due.minus(before).value_or(Amount()));
            if ((paid.organisation() == order.seller()) == is_seller && !part.is_zero()) {
                credit(overlay, paid.organisation(), currency, part);
                paid.set_amount(before.plus(part)->encode());
                amount = *amount.minus(part);
                facts.push_back(fact(wire::SplitPart_Name(paid.part()) + " " + paid.organisation(),
                                     price_text(make_money(currency, part))));
            }
        }
    }
}

Amount outstanding_part(const ReadView& view, const Context& context,
                        const wire::OrderRecord& order, const wire::DepositRecord& deposit,
                        const std::string& payee) {
    const std::vector<Amount> parts = outstanding_parts(view, context, order, deposit);
    Amount sum;
    for (int i = 0; i < deposit.paid_size(); ++i) {
        if (deposit.paid(i).organisation() == payee) {
            sum = *sum.plus(parts[static_cast<std::size_t>(i)]);
        }
    }
    return sum;
}

void pay_ahead(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
               wire::DepositRecord& deposit, const std::string& payee, Amount amount,
               std::vector<Fact>& facts) {
    const std::vector<Amount> parts = outstanding_parts(overlay, context, order, deposit);
    const std::string& currency = order.price().currency();
    facts.push_back(fact("drawn", price_text(make_money(currency, amount))));
    deposit.mutable_drawn()->set_amount(amount_of(deposit.drawn()).plus(amount)->encode());
    credit(overlay, payee, currency, amount);
    for (int i = 0; i < deposit.paid_size(); ++i) {
        wire::SettlementPart& paid = *deposit.mutable_paid(i);
        if (paid.organisation() == payee) {
            const Amount part = std::min(amount, parts[static_cast<std::size_t>(i)]);
            paid.set_amount(Amount::decode(paid.amount())->plus(part)->encode());
            amount = *amount.minus(part);
        }
    }
}

void repay_refunds(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
                   wire::DepositRecord& deposit, Amount amount, std::vector<Fact>& facts) {
    if (amount.is_zero()) {
        return;
    }
    const auto refund = peek_existing<tables::Refund>(overlay, order.id());
    for (const wire::SettlementPart& borne : refund->borne()) {
        const std::string& payer = borne.organisation();
        const Amount part = std::min({amount, *Amount::decode(borne.amount()),
                                      outstanding_part(overlay, context, order, deposit, payer)});
        if (!part.is_zero()) {
            pay_ahead(overlay, context, order, deposit, payer, part, facts);
            amount = *amount.minus(part);
        }
    }
    pay_from_deposit(overlay, context, order, deposit, amount, facts);
}

}  // namespace sanquan::contracts
