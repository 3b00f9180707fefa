#include "contracts/market/disputes/concession.h"

#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/market/deposits/account.h"
#include "contracts/market/deposits/escrow.h"
#include "contracts/market/deposits/tenures.h"
#include "contracts/market/disputes/disputes.h"
#include "contracts/market/listings/fair_split.h"
#include "contracts/market/market_rules.h"
#include "contracts/money/balances.h"
#include "contracts/money/deposit_records.h"
#include "contracts/rights/editions/succession.h"

namespace sanquan::contracts {
namespace {

// What the payees would get in all without the complaint. Missed periods would go back anyway.
Parts undisputed_parts(const ReadView& view, const Context& context,
                       const wire::OrderRecord& order) {
    const Amount price = amount_of(order.price());
    if (const auto deposit = find_deposit(view, order.id())) {
        const Amount left = excess_of(price, amount_of(deposit->refunded()));
        return parts_of_deposit(view, context, order,
                                excess_of(left, missed_price(view, context, order)));
    }
    return price.is_zero() ? Parts() : parts_of_order(view, context, order, price);
}

// `after` is the state in which the complaint has been upheld.
PayoutParts parts_kept(const ReadView& before, const ReadView& after, const Context& context,
                       const wire::OrderRecord& order) {
    const auto deposit = or_blank(find_deposit(after, order.id()));
    PayoutParts kept;
    int at = 0;
    for (const wire::SettlementPart& due : undisputed_parts(before, context, order)) {
        const std::string& payee = due.organisation();
        const Amount paid =
            at < deposit->paid_size() ? *Amount::decode(deposit->paid(at).amount()) : Amount();
        const Amount lost = excess_of(*Amount::decode(due.amount()), paid);
        if ((due.part() == wire::OWNER || due.part() == wire::OPERATOR) && !lost.is_zero() &&
            payee != order.buyer() && payee != context.sender &&
            require_signer(before, context, payee).refused()) {
            kept[payee] = *kept[payee].plus(lost);
        }
        ++at;
    }
    return kept;
}

}  // namespace

bool may_concede(const ReadView& view, const Context& context, const wire::OrderRecord& order) {
    // A buyer that has taken over the series would otherwise decide its own complaint.
    return context.has(Change::kSellersConcede) && context.sender != order.buyer() &&
           context.sender == server_of(view, order);
}

Concession foresee_concession(const ReadView& view, const Context& context,
                              const wire::OrderRecord& order) {
    Overlay after(view);
    uphold_complaint(after, context, order);
    const std::string& currency = order.price().currency();
    return {excess_of(balance_of(after, order.buyer(), currency),
                      balance_of(view, order.buyer(), currency)),
            parts_kept(view, after, context, order)};
}

// What the deposit pays the sender for earlier months counts towards its funds.
Verdict check_concession(const ReadView& view, const Context& context,
                         const wire::OrderRecord& order) {
    SANQUAN_TRY_PASS(require_disputed(view, order));
    Overlay after(view);
    uphold_complaint(after, context, order);
    const PayoutParts kept = parts_kept(view, after, context, order);
    if (kept.empty()) {
        return kPass;
    }
    Amount cost;
    for (const auto& [payee, part] : kept) {
        cost = *cost.plus(part);
    }
    Verdict funds =
        require_funds(after, context.sender, make_money(order.price().currency(), cost));
    if (funds.refused()) {
        funds.refusal().would_pass.push_back(fact("signature_of", kept.begin()->first));
    }
    return funds;
}

Outcome concede(Overlay& overlay, const Context& context, const wire::OrderRecord& order) {
    const Concession concession = foresee_concession(overlay, context, order);
    Outcome outcome = uphold_complaint(overlay, context, order);
    outcome.facts.push_back(fact("conceded_by", context.sender));
    for (const auto& [payee, amount] : concession.kept) {
        const wire::Money part = make_money(order.price().currency(), amount);
        debit(overlay, context.sender, part);
        credit(overlay, payee, part.currency(), amount);
        outcome.facts.push_back(fact("OWNER " + payee, price_text(part)));
    }
    return outcome;
}

Outcome uphold_complaint(Overlay& overlay, const Context& context, const wire::OrderRecord& order) {
    return order.status() == wire::SETTLED
               ? settle_deposit(overlay, context, order, kBasisPointsWhole)
               : refund(overlay, order, context);
}

}  // namespace sanquan::contracts
