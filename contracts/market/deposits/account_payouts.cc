#include "contracts/market/deposits/account_payouts.h"

#include <algorithm>
#include <cstddef>
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/earlier_rules/market/before_6_account.h"
#include "contracts/market/deposits/account.h"
#include "contracts/market/deposits/deposit_payouts.h"
#include "contracts/market/deposits/escrow.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/fixed_terms.h"
#include "contracts/market/orders/refunds.h"
#include "contracts/money/balances.h"
#include "contracts/money/deposit_records.h"
#include "contracts/rights/revenue/split.h"
#include "ledger/model/holding_keys.h"

namespace sanquan::contracts {
namespace {

// Returns the total that may be released by `moment`. That is what was earned, capped at the price
// of the completed steps of `step_ms` less what rulings have refunded.
Amount released_by(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                   TimeMs moment, std::uint64_t step_ms) {
    const auto account = find_account(view, order.id());
    const std::uint64_t term = account->until_ms() - account->from_ms();
    const std::uint64_t run =
        std::min(term, moment.value - std::min(moment.value, account->from_ms()));
    const Amount passed =
        excess_of(fraction_of(amount_of(order.price()), run - (run % step_ms), term),
                  amount_of(account->awarded()));
    const Amount released = amount_of(account->released());
    if (passed <= released) {
        return released;
    }
    const TimeMs seen = std::min(moment, context.time);
    return std::clamp(follows_dates(view, order.id())
                          ? seen_price(view, context, order, seen)
                          : reckon(view, context, order, TimeMs{seen.value + 1}).earned,
                      released, passed);
}

// Nothing more is released during a complaint. Otherwise editions that the buyer cannot download
// meanwhile would earn the disputed months.
Amount released_now(const ReadView& view, const Context& context, const wire::OrderRecord& order) {
    if (deposit_status(view, order.id()) == wire::DEPOSIT_DISPUTED) {
        return amount_of(find_account(view, order.id())->released());
    }
    const std::uint64_t look = follows_dates(view, order.id())
                                   ? 0
                                   : time_to_look_ms_before_6(view, context, order, context.time);
    const TimeMs seen{context.time.value - std::min(context.time.value, look)};
    return released_by(view, context, order, std::min(seen, licence_lost_at(view, context, order)),
                       parameter(view, context, Parameter::kSubscriptionMonthMs));
}

void raise_part(wire::SettlementPart& part, Amount amount) {
    part.set_amount(Amount::decode(part.amount())->plus(amount)->encode());
}

// What the payee at `index` lacks of its due. One that drew ahead for a refund may have had more.
Amount lack_of(const wire::DepositRecord& deposit, const Parts& dues, std::size_t index) {
    const int at = static_cast<int>(index);
    return excess_of(
        *Amount::decode(dues[index].amount()),
        at < deposit.paid_size() ? *Amount::decode(deposit.paid(at).amount()) : Amount());
}

// Pays each payee up to its due, as far as the deposit reaches. The seller comes last, so it bears the rounding.
void pay_dues(Overlay& overlay, const wire::OrderRecord& order, wire::DepositRecord& deposit,
              const Parts& dues, std::vector<Fact>& facts) {
    const std::string& currency = order.price().currency();
    for (auto i = static_cast<std::size_t>(deposit.paid_size()); i < dues.size(); ++i) {
        (*deposit.add_paid() = dues[i]).clear_amount();
    }
    const Amount before = amount_of(deposit.drawn());
    const std::ptrdiff_t first_fact = std::ssize(facts);
    for (const bool is_seller : {false, true}) {
        for (std::size_t i = 0; i < dues.size(); ++i) {
            wire::SettlementPart& paid = *deposit.mutable_paid(static_cast<int>(i));
            const Amount part = std::min(lack_of(deposit, dues, i), rest_of_deposit(deposit));
            if ((paid.organisation() == order.seller()) == is_seller && !part.is_zero()) {
                credit(overlay, paid.organisation(), currency, part);
                raise_part(paid, part);
                *deposit.mutable_drawn() =
                    make_money(currency, *amount_of(deposit.drawn()).plus(part));
                facts.push_back(fact(wire::SplitPart_Name(paid.part()) + " " + paid.organisation(),
                                     price_text(make_money(currency, part))));
            }
        }
    }
    if (const Amount drawn = excess_of(amount_of(deposit.drawn()), before); !drawn.is_zero()) {
        facts.insert(facts.begin() + first_fact,
                     fact("drawn", price_text(make_money(currency, drawn))));
    }
}

// Tops up what the buyer has got back, by refunds too, to `total`.
void return_up_to(Overlay& overlay, const wire::OrderRecord& order, wire::DepositRecord& deposit,
                  Amount total, std::vector<Fact>& facts) {
    const Amount had = *amount_of(deposit.refunded()).plus(refunded_by_seller(overlay, order.id()));
    return_from_deposit(overlay, order, deposit,
                        std::min(excess_of(total, had), rest_of_deposit(deposit)), facts);
}

// Adds up to `sum` to the dues of those who refunded the buyer voluntarily, because the deposit
// would have returned that money anyway.
void add_repayments(const ReadView& view, const wire::OrderRecord& order, Amount sum, Parts& dues) {
    const auto refund = or_blank(peek<tables::Refund>(view, order.id()));
    for (const bool is_seller : {false, true}) {
        for (const wire::SettlementPart& borne : refund->borne()) {
            const std::string& payer = borne.organisation();
            const Amount part = std::min(sum, *Amount::decode(borne.amount()));
            if ((payer == order.seller()) != is_seller || part.is_zero()) {
                continue;
            }
            auto due = std::ranges::find(dues, payer, &wire::SettlementPart::organisation);
            if (due == dues.end()) {
                due = dues.emplace(dues.end());
                due->set_part(wire::OPERATOR);
                due->set_organisation(payer);
            }
            raise_part(*due, part);
            sum = excess_of(sum, part);
        }
    }
}

void note_released(Overlay& overlay, const wire::OrderRecord& order, Amount released) {
    wire::OrderAccountRecord account = *find_account(overlay, order.id());
    *account.mutable_released() = make_money(order.price().currency(), released);
    store(overlay, keys::order_account(order.id()), account);
}

// The dues add up to all that the buyer does not get, so nothing stays in the deposit.
void empty_deposit(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
                   wire::DepositRecord& deposit, Amount kept, std::vector<Fact>& facts) {
    Parts dues = parts_of_deposit(overlay, context, order, kept);
    const Amount unearned = excess_of(amount_of(order.price()), kept);
    return_up_to(overlay, order, deposit, unearned, facts);
    add_repayments(overlay, order, excess_of(unearned, amount_of(deposit.refunded())), dues);
    pay_dues(overlay, order, deposit, dues, facts);
    note_released(overlay, order, kept);
}

}  // namespace

Amount releasable_months(const ReadView& view, const Context& context,
                         const wire::OrderRecord& order) {
    const auto deposit = find_deposit(view, order.id());
    const Parts dues = parts_of_deposit(view, context, order, released_now(view, context, order));
    Amount sum;
    for (std::size_t i = 0; i < dues.size(); ++i) {
        sum = *sum.plus(lack_of(*deposit, dues, i));
    }
    return std::min(sum, rest_of_deposit(*deposit));
}

Amount fix_released_months(Overlay& overlay, const Context& context,
                           const wire::OrderRecord& order) {
    const Amount released = released_now(overlay, context, order);
    note_released(overlay, order, released);
    return excess_of(excess_of(amount_of(order.price()), released),
                     amount_of(find_account(overlay, order.id())->awarded()));
}

void pay_released_months(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
                         wire::DepositRecord& deposit, std::vector<Fact>& facts) {
    const Amount released = released_now(overlay, context, order);
    note_released(overlay, order, released);
    pay_dues(overlay, order, deposit, parts_of_deposit(overlay, context, order, released), facts);
}

void award_from_account(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
                        wire::DepositRecord& deposit, std::uint32_t basis_points,
                        std::vector<Fact>& facts) {
    const Amount disputed = fix_released_months(overlay, context, order);
    wire::OrderAccountRecord account = *find_account(overlay, order.id());
    const Amount award =
        excess_of(disputed, disputed.share_rounded_up(kBasisPointsWhole - basis_points));
    const Amount awarded = *amount_of(account.awarded()).plus(award);
    *account.mutable_awarded() = make_money(order.price().currency(), awarded);
    store(overlay, keys::order_account(order.id()), account);
    if (basis_points == kBasisPointsWhole) {
        empty_deposit(overlay, context, order, deposit, amount_of(account.released()), facts);
    } else {
        pay_released_months(overlay, context, order, deposit, facts);
        return_up_to(overlay, order, deposit, awarded, facts);
    }
}

bool close_account(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
                   wire::DepositRecord& deposit, TimeMs lost, std::vector<Fact>& facts) {
    const Amount kept = released_by(overlay, context, order, lost, 1);
    empty_deposit(overlay, context, order, deposit, kept, facts);
    return !kept.is_zero();
}

Amount repay_prepaid(Overlay& overlay, const wire::OrderRecord& order, wire::DepositRecord& deposit,
                     Amount due, std::vector<Fact>& facts) {
    auto account = load<wire::OrderAccountRecord>(overlay, keys::order_account(order.id()));
    if (!account || !account->has_prepaid()) {
        return {};
    }
    const Amount prepaid = amount_of(account->prepaid());
    account->mutable_prepaid()->set_amount(excess_of(prepaid, due).encode());
    store(overlay, keys::order_account(order.id()), *account);
    Parts dues(deposit.paid().begin(), deposit.paid().end());
    add_repayments(overlay, order, std::min(prepaid, due), dues);
    pay_dues(overlay, order, deposit, dues, facts);
    return std::min(prepaid, due);
}

}  // namespace sanquan::contracts
