#include "contracts/rights/revenue/use_payment.h"

#include <algorithm>
#include <set>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/earlier_rules/rights/before_4_payout.h"
#include "contracts/money/balances.h"
#include "contracts/odrl/odrl.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/bought.h"
#include "contracts/rights/revenue/former_owners.h"
#include "contracts/rights/revenue/payout.h"
#include "ledger/model/asset_code.h"

namespace sanquan::contracts {

namespace {

bool asks_for_payment(const std::vector<GrantLink>& chain) {
    return std::any_of(chain.begin(), chain.end(), [](const GrantLink& link) {
        return has_operand(link.record->constraints(), "payAmount");
    });
}

// Stands for the owners of the asset, who share one payment.
const std::string kOwners;

const std::string& payee_of(const wire::GrantRecord& grant) {
    return grant.parent().empty() ? kOwners : grant.grantor();
}

// Whom one use pays, each the whole of `paid`: the grantors of the links that ask for a payment, or
// the grant's own when none does.
std::set<std::string> payees_of(const std::vector<GrantLink>& chain) {
    std::set<std::string> payees;
    for (const GrantLink& link : chain) {
        if (has_operand(link.record->constraints(), "payAmount")) {
            payees.insert(payee_of(*link.record));
        }
    }
    if (payees.empty()) {
        payees.insert(payee_of(*chain.front().record));
    }
    return payees;
}

// What was paid under the grant so far in `currency`; the same money may come round at every use,
// so nothing but this check bounds the sum.
Amount paid_before(const wire::UsageRecord& usage, const std::string& currency) {
    for (const wire::Money& sum : usage.paid()) {
        if (sum.currency() == currency) {
            return amount_of(sum);
        }
    }
    return {};
}

// What the holder pays with this use, and the sum that its record would then show.
struct Payment {
    Amount now;
    Amount sum;
};

Result<Payment> payment_of(const wire::RecordUse& operation, const std::vector<GrantLink>& chain,
                           const ReadView& view) {
    const auto usage =
        load<wire::UsageRecord>(view, keys::use(operation.grant())).value_or(wire::UsageRecord());
    Payment payment;
    SANQUAN_TRY_ASSIGN(payment.now, amount_of(operation.paid()).times(payees_of(chain).size()));
    SANQUAN_TRY_ASSIGN(payment.sum,
                       paid_before(usage, operation.paid().currency()).plus(payment.now));
    return payment;
}

// Money for a use sells the use now, asked for or not: what a review or a grading found since the
// licence was granted counts. One that operates prepares data for the market, so no stage or review
// is asked of it yet, unless its licence names no price.
Verdict check_sale(const wire::RecordUse& operation, const std::vector<GrantLink>& chain,
                   const Context& context, const ReadView& view) {
    const wire::GrantRecord& grant = *chain.front().record;
    for (const std::string& payee : payees_of(chain)) {
        if (payee != kOwners) {
            SANQUAN_TRY_PASS(require_no_judge(view, context, grant.asset(), payee));
        }
    }
    if (grant.right() == wire::OPERATION_MANAGEMENT && asks_for_payment(chain)) {
        return ownership_tradable(view, context, grant.asset());
    }
    if (pays_agreed_fee(view, context, chain.front(), operation.paid())) {
        return usable_by_buyer(view, context, grant.asset(), operation.purpose());
    }
    if (grant.right() == wire::USAGE && context.has(Change::kGateDecidesGiving)) {
        return kPass;  // a postcondition asks the gate about the use
    }
    // A price that the licence names was judged when it was granted, perhaps before the franchise.
    if (grant.right() == wire::USAGE && !asks_for_payment(chain)) {
        SANQUAN_TRY_PASS(
            require_franchise(view, context, sector_of(grant.asset()), grant.grantor()));
    }
    return tradable(view, context, grant.asset(), {operation.purpose()});
}

void set_paid(wire::UsageRecord& usage, const wire::Money& sum) {
    for (wire::Money& present : *usage.mutable_paid()) {
        if (present.currency() == sum.currency()) {
            present = sum;
            return;
        }
    }
    *usage.add_paid() = sum;
    std::sort(usage.mutable_paid()->begin(), usage.mutable_paid()->end(),
              [](const auto& a, const auto& b) { return a.currency() < b.currency(); });
}

Verdict require_may_pay(const wire::Money& paid, const Context& context, const ReadView& view) {
    if (context.has(Change::kBankBuysNothing) &&
        holds_role(view, context, context.sender, wire::SETTLEMENT_BANK)) {
        return refuse(
            Code::kRolesIncompatible,
            {fact("payer", context.sender), fact("role", keys::word(wire::SETTLEMENT_BANK))},
            {fact("payer", "an organisation that does not issue money")});
    }
    return require_currency(view, paid.currency());
}

// The holder's own licence lies within all above it, so it alone decides the price.
bool accepts_price(const wire::GrantRecord& licence, const wire::Money& price) {
    UseFacts facts;
    facts.paid = &price;
    return std::all_of(licence.constraints().begin(), licence.constraints().end(),
                       [&](const wire::Constraint& constraint) {
                           return constraint.left_operand() != "payAmount" ||
                                  evaluate(constraint, facts) == Truth::kTrue;
                       });
}

// A total that the licence accepts, at or just above a price that it names.
Fact acceptable_total(const wire::GrantRecord& licence, std::uint64_t payees) {
    for (const wire::Constraint& constraint : licence.constraints()) {
        if (constraint.left_operand() != "payAmount") {
            continue;
        }
        const Amount named = Amount::parse(constraint.right_operand(0)).value_or(Amount());
        for (const Amount each : {named, named.plus(Amount(1)).value_or(named)}) {
            const auto total = each.times(payees);
            if (total && accepts_price(licence, make_money(constraint.unit(), each))) {
                return fact("paid", constraint.unit() + " " + total->to_string());
            }
        }
    }
    return fact("paid", std::to_string(payees) + " times the licence's price");
}

}  // namespace

wire::RecordUse per_payee(wire::RecordUse operation, const std::vector<GrantLink>& chain,
                          const Context& context) {
    if (operation.has_paid() && context.has(Change::kUseNamesTotal)) {
        const Amount each = amount_of(operation.paid()).divided_by(payees_of(chain).size());
        operation.mutable_paid()->set_amount(each.encode());
    }
    return operation;
}

Verdict check_use_total(const wire::RecordUse& operation, const std::vector<GrantLink>& chain,
                        const Context& context) {
    const std::uint64_t payees = payees_of(chain).size();
    if (!operation.has_paid() || payees == 1 || !context.has(Change::kUseNamesTotal)) {
        return kPass;
    }
    const Amount total = amount_of(operation.paid());
    const Amount each = total.divided_by(payees);
    const std::string& currency = operation.paid().currency();
    const wire::GrantRecord& licence = *chain.front().record;
    if (*each.times(payees) == total && accepts_price(licence, make_money(currency, each))) {
        return kPass;
    }
    return refuse(Code::kUseTotal,
                  {fact("paid", currency + " " + total.to_string()), fact("payees", payees)},
                  {acceptable_total(licence, payees)});
}

Verdict check_payment(const wire::RecordUse& operation, const std::vector<GrantLink>& chain,
                      const Context& context, const ReadView& view) {
    if (!operation.has_paid()) {
        return kPass;
    }
    SANQUAN_TRY_PASS(require_may_pay(operation.paid(), context, view));
    const Result<Payment> payment = payment_of(operation, chain, view);
    if (!payment) {
        return refuse(payment.error(), "paid");
    }
    SANQUAN_TRY_PASS(
        require_funds(view, context.sender, make_money(operation.paid().currency(), payment->now)));
    SANQUAN_TRY_PASS(check_sale(operation, chain, context, view));
    if (context.has(Change::kOwnShares)) {
        return check_payout(payout_of(operation.paid(), chain, view), context, view);
    }
    return check_other_owners(chain.front().record->asset(), payees_of(chain), view);
}

Verdict check_metered_payment(const wire::RecordUse& operation, const std::vector<GrantLink>& chain,
                              const Context& context, const ReadView& view) {
    if (!operation.has_paid()) {
        return kPass;
    }
    SANQUAN_TRY_PASS(require_may_pay(operation.paid(), context, view));
    SANQUAN_TRY_PASS(check_sale(operation, chain, context, view));
    const wire::Money nothing = make_money(operation.paid().currency(), Amount());
    return check_payout(payout_of(nothing, chain, view), context, view);
}

Payout payout_of(const wire::Money& each, const std::vector<GrantLink>& chain,
                 const ReadView& view) {
    return {chain.front().record->asset(),
            chain.back().id,
            payees_of(chain),
            each,
            former_sellers(view, chain),
            chain.front().record->order()};
}

void note_paid(wire::UsageRecord& usage, const wire::Money& paid) {
    if (const Result<Amount> sum = paid_before(usage, paid.currency()).plus(amount_of(paid))) {
        set_paid(usage, make_money(paid.currency(), *sum));
    }
}

Verdict check_price_of_derived(const std::string& code, const wire::Money& price,
                               const Context& context, const ReadView& view) {
    if (context.has(Change::kOwnShares)) {
        return check_payout({code, "", {kOwners}, price}, context, view);
    }
    return check_other_owners(code, {kOwners}, view);
}

std::vector<Fact> pay(const wire::RecordUse& operation, const std::vector<GrantLink>& chain,
                      const Context& context, Overlay& overlay) {
    const std::string& currency = operation.paid().currency();
    const Result<Payment> payment = payment_of(operation, chain, overlay);
    SANQUAN_ASSERT(payment.has_value());  // check_payment has asked
    debit(overlay, context.sender, make_money(currency, payment->now));
    const Bytes key = keys::use(operation.grant());
    auto usage = load_existing<wire::UsageRecord>(overlay, key);
    set_paid(usage, make_money(currency, payment->sum));
    store(overlay, key, usage);
    if (!context.has(Change::kOwnShares)) {
        pay_with_pooled_share(payout_of(operation.paid(), chain, overlay), context, overlay);
        return {};
    }
    Payout payout = payout_of(operation.paid(), chain, overlay);
    payout.turn = usage.count();
    std::vector<Fact> facts = make_payout(payout, context, overlay);
    facts.insert(facts.begin(), fact("paid", currency + " " + payment->now.to_string()));
    return facts;
}

}  // namespace sanquan::contracts
