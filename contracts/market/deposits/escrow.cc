#include "contracts/market/deposits/escrow.h"

#include <algorithm>
#include <string>
#include <vector>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/core/working_days.h"
#include "contracts/earlier_rules/market/before_6_account.h"
#include "contracts/market/deposits/account.h"
#include "contracts/market/deposits/account_payouts.h"
#include "contracts/market/deposits/deposit_payouts.h"
#include "contracts/market/deposits/weeks.h"
#include "contracts/market/disputes/disputes.h"
#include "contracts/market/listings/fair_split.h"
#include "contracts/market/listings/plans.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/fixed_terms.h"
#include "contracts/market/orders/holding.h"
#include "contracts/market/orders/later_renewals.h"
#include "contracts/market/orders/refunds.h"
#include "contracts/market/orders/stranded_orders.h"
#include "contracts/money/deposit_records.h"
#include "contracts/money/meter_records.h"
#include "contracts/odrl/odrl.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/revenue/split.h"
#include "contracts/rights/stops/clock.h"
#include "contracts/rights/stops/revocations.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/model/escrow_keys.h"
#include "ledger/model/holding_keys.h"
#include "ledger/model/stop_keys.h"

namespace sanquan::contracts {
namespace {

Shared<wire::GrantRecord> licence_of_deposit(const ReadView& view, const wire::OrderRecord& order) {
    return peek_existing<tables::Grant>(view, order.usage_grant());
}

// Whether the buyer made calls under a renewal during this order's term. A renewal without a
// deposit does not record its calls, so it counts as used once it is settled.
bool was_called_under_renewal(const ReadView& view, const wire::OrderRecord& order) {
    const std::uint64_t ends = licence_of_deposit(view, order)->valid_until_ms();
    return std::ranges::any_of(later_renewals(view, order.id()), [&](const std::string& id) {
        const std::uint64_t called = or_blank(find_account(view, id))->called_ms();
        return find_deposit(view, id) ? called != 0 && called < ends
                                      : peek_order(view, id).record->status() == wire::SETTLED;
    });
}

// The order's own licence or, once that is revoked, the renewal under which its calls go on.
std::string serving_licence(const ReadView& view, const wire::OrderRecord& order) {
    const std::uint64_t revoked = licence_of_deposit(view, order)->revoked_ms();
    if (revoked == 0 || !find_account(view, order.id()) || !was_called_under_renewal(view, order)) {
        return order.usage_grant();
    }
    const auto renewal = peek_order(view, renewal_of(view, order.id())).record;
    const std::uint64_t ended = licence_of_deposit(view, *renewal)->revoked_ms();
    return ended == 0 || ended > revoked ? renewal->usage_grant() : order.usage_grant();
}

// The price of the time that remains at `until` stays in escrow. Stopped time earns nothing, and neither does
// a step that has not ended, or the time before a renewal's own term.
Amount earned_by_time(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                      const wire::DepositRecord& deposit, TimeMs until, std::uint64_t step_ms = 1) {
    const auto licence = licence_of_deposit(view, order);
    std::uint64_t served = std::min(context.time, until).value;
    if (deposit.status() == wire::DEPOSIT_DISPUTED) {
        served = std::min(served, complained_at(view, order).value);
    }
    const std::string serving = serving_licence(view, order);
    if (const auto grant = peek_existing<tables::Grant>(view, serving); grant->revoked_ms() != 0) {
        served = std::min(served, grant->revoked_ms());
    }
    const std::uint64_t from = std::min(served, licence->valid_from_ms());
    const std::uint64_t stopped = stopped_between(view, context, serving, *licence, {from, served});
    const std::uint64_t begins =
        std::max(licence->valid_from_ms(), holding_record(view, order.id())->begins_ms());
    const std::uint64_t term = licence->valid_until_ms() - begins;
    const std::uint64_t run = served - from - stopped;
    const std::uint64_t used = run - std::min(run, begins - licence->valid_from_ms());
    const Amount kept = fraction_of(amount_of(deposit.price()),
                                    term - std::min(term, used - (used % step_ms)), term);
    return rest_of_deposit(deposit).minus(kept).value_or(Amount());
}

bool is_subscription(const ReadView& view, const wire::OrderRecord& order) {
    return plan_of(view, order.listing())->plan().subscription();
}

// Whether the seller may still claim calls that decide about the order's deposit.
bool has_open_meters(const ReadView& view, const wire::OrderRecord& order) {
    const auto has_one = [&](const std::string& id) {
        return or_blank(find_deposit(view, id))->open_meters() != 0;
    };
    return has_one(order.id()) || (find_account(view, order.id()) &&
                                   std::ranges::any_of(later_renewals(view, order.id()), has_one));
}

// Whether the buyer got anything for the deposit. An exclusive licence counts, or a rival could
// shut everybody out for a term at no cost. Calls under a renewal count, or a buyer could make all
// its calls there and have the first term refunded.
bool has_served(const ReadView& view, const wire::OrderRecord& order,
                const wire::DepositRecord& deposit) {
    if (deposit.claimed() != 0 || licence_of_deposit(view, order)->exclusive() ||
        is_subscription(view, order)) {
        return true;
    }
    if (find_account(view, order.id())) {
        return deposit.calls() == 0 && was_called_under_renewal(view, order);
    }
    const std::string renewal = deposit.calls() == 0 ? renewal_of(view, order.id()) : "";
    return !renewal.empty() && peek_order(view, renewal).record->status() == wire::SETTLED;
}

Amount months_due_of(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                     const wire::DepositRecord& deposit) {
    if (!is_running(deposit.status()) || !is_subscription(view, order)) {
        return {};
    }
    if (has_span(view, order.id())) {
        return releasable_months(view, context, order);
    }
    // Otherwise one edition during the complaint would earn the months without any.
    if (deposit.status() == wire::DEPOSIT_DISPUTED) {
        const Amount disputed = amount_of(dispute_of(view, order).price());
        return rest_of_deposit(deposit).minus(disputed).value_or(Amount());
    }
    const TimeMs due = next_edition_due(*series_of(view, order.asset()));
    return earned_by_time(view, context, order, deposit, due.value == 0 ? context.time : due,
                          parameter(view, context, Parameter::kSubscriptionMonthMs));
}

// Money goes back only when the seller has had its time to claim the calls that it answered before they `ended`.
TimeMs after_last_claims(const ReadView& view, const Context& context,
                         const wire::OrderRecord& order, TimeMs ended) {
    const std::uint64_t wait =
        has_open_meters(view, order) ? parameter(view, context, Parameter::kMeterClaimMs) : 0;
    return TimeMs{ended.value + std::min(wait, kUntilDecided - ended.value)};
}

DepositOutcome fate_of_complaint(const ReadView& view, const Context& context,
                                 const wire::OrderRecord& order) {
    const auto ruling = pending_ruling(view, context, order);
    DepositOutcome fate =
        ruling ? DepositOutcome{ruling->refund_basis_points, ruling->final_after()}
               : DepositOutcome{kBasisPointsWhole, decision_deadline(view, context, order)};
    if (fate.refund_basis_points != 0) {
        fate.after = std::max(fate.after, disputed_claims_end(view, context, order));
    }
    return fate;
}

// A licence that was given up regains no time, so its deposit does not wait for a stop that may never end.
// A stop that began only afterwards took nothing from the buyer.
DepositOutcome fate_of_given_up(const ReadView& view, const Context& context,
                                const wire::OrderRecord& order,
                                const wire::DepositRecord& deposit) {
    const auto licence = licence_of_deposit(view, order);
    const TimeMs ends{std::max(licence->valid_until_ms(), licence->revoked_ms())};
    const bool was_refused =
        obtainable_before(view, context, order).value <= licence->revoked_ms() ||
        serving_licence(view, order) != order.usage_grant();
    return was_refused || !has_served(view, order, deposit)
               ? DepositOutcome{kBasisPointsWhole, after_last_claims(view, context, order, ends)}
               : DepositOutcome{0, reach_working_day(view, context, ends)};
}

// The buyer asked for its money, so the record names it as the one who gave the licence up.
void end_refunded_licence(Overlay& overlay, const Context& context,
                          const wire::OrderRecord& order) {
    wire::GrantRecord licence = *licence_of_deposit(overlay, order);
    if (licence.revoked_ms() == 0 && context.time < deposit_term_end(overlay, context, order)) {
        licence.set_revoked_ms(context.time.value);
        licence.set_revoked_by(order.buyer());
        store(overlay, keys::grant(order.usage_grant()), licence);
    }
    move_renewals_forward(overlay, context, order);
}

// Both functions move the money for settle_deposit, and say whether the licence ends with that.
bool settle_by_account(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
                       wire::DepositRecord& deposit, std::uint32_t refund_basis_points,
                       std::vector<Fact>& facts) {
    const bool ends_early = refund_basis_points == kBasisPointsWhole;
    if (deposit.status() == wire::DEPOSIT_DISPUTED) {
        award_from_account(overlay, context, order, deposit, refund_basis_points, facts);
        if (follows_dates(overlay, order.id())) {
            postpone_weeks(overlay, context, order, complained_at(overlay, order));
        } else if (refund_basis_points == 0) {
            reopen_for_paused_editions_before_6(overlay, context, order);
        }
        return ends_early;
    }
    const TimeMs lost =
        ends_early ? licence_lost_at(overlay, context, order) : TimeMs{kUntilDecided};
    return !close_account(overlay, context, order, deposit, lost, facts) || ends_early;
}

bool settle_rest(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
                 wire::DepositRecord& deposit, std::uint32_t refund_basis_points,
                 std::vector<Fact>& facts) {
    // A licence that was lost without a complaint is paid for the time that it had.
    if (refund_basis_points != 0 && deposit.status() == wire::DEPOSIT_OPEN &&
        deposit.calls() == 0 && has_served(overlay, order, deposit)) {
        const bool goes_on = serving_licence(overlay, order) != order.usage_grant();
        const Amount earned =
            earned_by_time(overlay, context, order, deposit,
                           goes_on ? context.time : licence_lost_at(overlay, context, order));
        pay_from_deposit(overlay, context, order, deposit, earned, facts);
    } else if (deposit.status() == wire::DEPOSIT_DISPUTED) {
        pay_from_deposit(overlay, context, order, deposit,
                         months_due_of(overlay, context, order, deposit), facts);
    }
    const Amount rest = rest_of_deposit(deposit);
    const Amount kept = rest.share_rounded_up(kBasisPointsWhole - refund_basis_points);
    // What the seller has refunded from its own balance is not returned a second time.
    Amount due = *rest.minus(kept);
    due = *due.minus(repay_prepaid(overlay, order, deposit, due, facts));
    const Amount returned = std::min(due, refundable(overlay, order));
    repay_refunds(overlay, context, order, deposit, *due.minus(returned), facts);
    return_from_deposit(overlay, order, deposit, returned, facts);
    if (deposit.status() != wire::DEPOSIT_DISPUTED) {
        pay_from_deposit(overlay, context, order, deposit, kept, facts);
    }
    return kept.is_zero();
}

// Priced calls need their listing, so they end when its revocation is final. Orders of earlier rules have no account.
std::uint64_t priced_calls_end(const ReadView& view, const Context& context,
                               const wire::OrderRecord& order) {
    if (!context.has(Change::kOrdersHaveAccounts) || !find_account(view, order.id()) ||
        !or_blank(find_call_offer(view, order.listing()))->has_price()) {
        return kUntilDecided;
    }
    const auto revocation = peek<tables::Revocation>(view, keys::listing(order.listing()));
    return revocation && revocation->by() != order.buyer() ? revocation->final_ms() : kUntilDecided;
}

// Returns when the account closes: at the licence's end (`ends`) or after the last inspection week,
// whichever is later.
TimeMs after_last_week(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                       TimeMs ends) {
    const TimeMs end = std::max(ends, weeks_end(view, context, order));
    return end.value == kUntilDecided ? end : reach_working_day(view, context, end);
}

}  // namespace

// A buyer that is an owner or an office gains no refund by its own act.
TimeMs licence_lost_at(const ReadView& view, const Context& context,
                       const wire::OrderRecord& order) {
    const auto licence = licence_of_deposit(view, order);
    const std::uint64_t calls_end = priced_calls_end(view, context, order);
    if (licence->revoked_ms() != 0 && licence->revoked_by() != order.buyer()) {
        return TimeMs{std::min(calls_end, licence->revoked_ms())};
    }
    const auto asset = peek_asset(view, order.asset());
    const bool is_ruled = has_ended(asset->status()) && asset->appeal_ends_ms() != 0 &&
                          !judges_asset(view, context, order.buyer(), order.asset());
    return TimeMs{std::min(calls_end, is_ruled ? asset->appeal_ends_ms() : kUntilDecided)};
}

bool becomes_deposit(const ReadView& view, const Context& context, const wire::OrderRecord& order) {
    return context.has(Change::kPrepaymentsStayInEscrow) && order.has_price() &&
           (find_call_offer(view, order.listing()) != nullptr || is_subscription(view, order));
}

void open_deposit(Overlay& overlay, const Context& context, const wire::OrderRecord& order) {
    const auto listing = listing_of(overlay, order);
    wire::DepositRecord deposit;
    deposit.set_buyer(order.buyer());
    deposit.set_seller(order.seller());
    deposit.set_exchange(order.exchange());
    deposit.set_status(wire::DEPOSIT_OPEN);
    *deposit.mutable_price() = order.price();
    deposit.mutable_drawn()->set_currency(order.price().currency());
    deposit.mutable_refunded()->set_currency(order.price().currency());
    deposit.set_calls(most_uses(listing->terms().constraints()).value_or(0));
    for (const wire::SettlementPart& share :
         parts_of_order(overlay, context, order, amount_of(order.price()))) {
        wire::SettlementPart& paid = *deposit.add_paid();
        paid.set_part(share.part());
        paid.set_organisation(share.organisation());
    }
    store_deposit(overlay, order.id(), deposit, context.time);
}

void draw_deposit(Overlay& overlay, const Context& context, const wire::MeterRecord& meter,
                  std::uint64_t calls, std::vector<Fact>& facts) {
    if (!is_running(deposit_status(overlay, meter.order()))) {
        return;
    }
    wire::DepositRecord deposit = *find_deposit(overlay, meter.order());
    const auto order = peek_order(overlay, meter.order()).record;
    // A claim is one trade in one currency. An entry fee in another currency waits for the end of the term.
    if (!meter.has_deposit() || meter.deposit().currency() == deposit.price().currency()) {
        const Amount earned =
            deposit.calls() == 0
                ? earned_by_time(overlay, context, *order, deposit, TimeMs{meter.until_ms()})
                : fraction_of(rest_of_deposit(deposit), calls, deposit.calls() - deposit.claimed());
        pay_from_deposit(overlay, context, *order, deposit, earned, facts);
    }
    if (auto account = load<wire::OrderAccountRecord>(overlay, keys::order_account(order->id()));
        account && (account->called_ms() == 0 || meter.opened_ms() < account->called_ms())) {
        account->set_called_ms(meter.opened_ms());
        store(overlay, keys::order_account(order->id()), *account);
    }
    deposit.set_claimed(deposit.claimed() + std::min(calls, UINT64_MAX - deposit.claimed()));
    store_deposit(overlay, meter.order(), deposit, context.time);
}

Amount months_due(const ReadView& view, const Context& context, const wire::OrderRecord& order) {
    const auto deposit = find_deposit(view, order.id());
    return deposit ? months_due_of(view, context, order, *deposit) : Amount();
}

Outcome release_months(Overlay& overlay, const Context& context, const wire::OrderRecord& order) {
    wire::DepositRecord deposit = *find_deposit(overlay, order.id());
    Outcome outcome{order.id(), {fact("asset", order.asset())}};
    if (has_span(overlay, order.id())) {
        pay_released_months(overlay, context, order, deposit, outcome.facts);
    } else {
        pay_from_deposit(overlay, context, order, deposit,
                         months_due_of(overlay, context, order, deposit), outcome.facts);
    }
    store_deposit(overlay, order.id(), deposit, context.time);
    outcome.facts.insert(outcome.facts.begin(),
                         fact("status", wire::DepositStatus_Name(deposit.status())));
    return outcome;
}

Amount earned_before(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                     TimeMs moment) {
    if (order.usage_grant().empty()) {
        return {};
    }
    if (has_span(view, order.id())) {
        return reckon(view, context, order, moment).earned;
    }
    wire::DepositRecord untouched;
    *untouched.mutable_price() = order.price();
    return earned_by_time(view, context, order, untouched, moment);
}

Amount missed_price(const ReadView& view, const Context& context, const wire::OrderRecord& order) {
    if (!is_running(deposit_status(view, order.id())) || !has_span(view, order.id())) {
        return {};
    }
    const Reckoning reckoning = reckon(view, context, order);
    const bool is_over = context.time > deposit_fate(view, context, order).after;
    const Amount kept = std::max(
        amount_of(find_account(view, order.id())->released()),
        is_over ? reckoning.earned : excess_of(amount_of(order.price()), reckoning.missed));
    return excess_of(refundable(view, order), kept);
}

Amount part_in_deposit(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                       const std::string& payee) {
    const auto deposit = find_deposit(view, order.id());
    return deposit && is_running(deposit->status())
               ? outstanding_part(view, context, order, *deposit, payee)
               : Amount();
}

void advance_from_deposit(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
                          const std::string& payee, Amount amount, std::vector<Fact>& facts) {
    wire::DepositRecord deposit = *find_deposit(overlay, order.id());
    pay_ahead(overlay, context, order, deposit, payee, amount, facts);
    store_deposit(overlay, order.id(), deposit, context.time);
}

TimeMs deposit_term_end(const ReadView& view, const Context& context,
                        const wire::OrderRecord& order) {
    // Otherwise a revocation during the gained time would end the term, and give the rest to the seller.
    wire::GrantRecord licence = *licence_of_deposit(view, order);
    licence.clear_revoked_ms();
    return TimeMs{paid_until(view, context, order.usage_grant(), licence)};
}

TimeMs deposit_complaints_end(const ReadView& view, const Context& context,
                              const wire::OrderRecord& order) {
    const TimeMs ends = deposit_term_end(view, context, order);
    if (ends.value == kUntilDecided || !find_account(view, order.id())) {
        return ends;
    }
    if (follows_dates(view, order.id())) {
        return after_last_week(view, context, order, ends);
    }
    const std::uint64_t look =
        has_span(view, order.id()) ? time_to_look_ms_before_6(view, context, order, ends) : 0;
    return reach_working_day(view, context, TimeMs{ends.value + look});
}

bool is_earned_in_full(const ReadView& view, const std::string& id) {
    const auto deposit = find_deposit(view, id);
    return deposit && amount_of(find_account(view, id)->released()) == amount_of(deposit->price());
}

std::uint64_t late_downloads_end(const ReadView& view, const Context& context,
                                 const std::string& id) {
    if (!follows_dates(view, id) ||
        (!is_running(deposit_status(view, id)) && !is_earned_in_full(view, id))) {
        return 0;
    }
    const auto order = peek_order(view, id).record;
    if (licence_of_deposit(view, *order)->revoked_ms() != 0 ||
        context.time < deposit_term_end(view, context, *order)) {
        return 0;
    }
    const std::uint64_t end = deposit_status(view, id) == wire::DEPOSIT_DISPUTED
                                  ? kUntilDecided
                                  : deposit_complaints_end(view, context, *order).value;
    return context.time.value < end ? end : 0;
}

DepositOutcome deposit_fate(const ReadView& view, const Context& context,
                            const wire::OrderRecord& order) {
    const TimeMs ends = deposit_term_end(view, context, order);
    const TimeMs lost = licence_lost_at(view, context, order);
    const bool may_return =
        keeps_its_place(view, context, order.usage_grant(), *licence_of_deposit(view, order));
    // What was delivered before a complaint is for its arbiter to decide, even if the licence is lost meanwhile.
    if (deposit_status(view, order.id()) == wire::DEPOSIT_DISPUTED && has_span(view, order.id())) {
        return fate_of_complaint(view, context, order);
    }
    if (lost < ends && !may_return) {
        return {kBasisPointsWhole, after_last_claims(view, context, order, lost)};
    }
    const auto deposit = find_deposit(view, order.id());
    if (deposit->status() == wire::DEPOSIT_DISPUTED) {
        return fate_of_complaint(view, context, order);
    }
    if (lost < ends) {
        return {kBasisPointsWhole,
                TimeMs{kUntilDecided}};  // an appeal can still restore the licence
    }
    // A stop may never end, and the price of the missed periods must not wait for that.
    if (ends.value == kUntilDecided && has_span(view, order.id())) {
        const TimeMs plain{licence_of_deposit(view, order)->valid_until_ms()};
        return {0, follows_dates(view, order.id()) ? after_last_week(view, context, order, plain)
                                                   : plain};
    }
    if (ends.value == kUntilDecided && context.has(Change::kOrdersHaveAccounts) &&
        licence_of_deposit(view, order)->revoked_ms() != 0 && find_account(view, order.id())) {
        return fate_of_given_up(view, context, order, *deposit);
    }
    return !has_served(view, order, *deposit)
               ? DepositOutcome{kBasisPointsWhole, after_last_claims(view, context, order, ends)}
               : DepositOutcome{0, deposit_complaints_end(view, context, order)};
}

TimeMs disputed_claims_end(const ReadView& view, const Context& context,
                           const wire::OrderRecord& order) {
    return after_last_claims(view, context, order, complained_at(view, order));
}

Amount dispute_deposit(Overlay& overlay, const Context& context, const wire::OrderRecord& order) {
    wire::DepositRecord deposit = *find_deposit(overlay, order.id());
    const Amount disputed =
        has_span(overlay, order.id())
            ? fix_released_months(overlay, context, order)
            : *rest_of_deposit(deposit).minus(months_due_of(overlay, context, order, deposit));
    deposit.set_status(wire::DEPOSIT_DISPUTED);
    store(overlay, keys::deposit(order.id()), deposit);
    return disputed;
}

Outcome settle_deposit(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
                       std::uint32_t refund_basis_points) {
    wire::DepositRecord deposit = *find_deposit(overlay, order.id());
    Outcome outcome{order.id(), {fact("asset", order.asset())}};
    const auto settle = has_span(overlay, order.id()) ? &settle_by_account : &settle_rest;
    if (settle(overlay, context, order, deposit, refund_basis_points, outcome.facts)) {
        end_refunded_licence(overlay, context, order);
        deposit.set_status(wire::DEPOSIT_RETURNED);
    } else if (deposit.status() == wire::DEPOSIT_DISPUTED) {
        if (refund_basis_points != 0) {
            note_upheld_complaint(overlay, context, order.usage_grant(),
                                  complained_at(overlay, order));
        }
        deposit.set_status(wire::DEPOSIT_OPEN);
    }
    store_deposit(overlay, order.id(), deposit, context.time);
    outcome.facts.insert(outcome.facts.begin(),
                         fact("status", wire::DepositStatus_Name(deposit.status())));
    return outcome;
}

}  // namespace sanquan::contracts
