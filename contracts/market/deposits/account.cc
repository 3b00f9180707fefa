#include "contracts/market/deposits/account.h"

#include <algorithm>
#include <map>

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/earlier_rules/market/before_6_account.h"
#include "contracts/market/deposits/escrow.h"
#include "contracts/market/deposits/owed_periods.h"
#include "contracts/market/orders/fixed_terms.h"
#include "contracts/money/deposit_records.h"
#include "contracts/rights/editions/calendar.h"
#include "contracts/rights/stops/clock.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: the periods that can have ended without being due.
constexpr int kPeriodsInGraceMax = 128;

// Some periods, and how much of their time counts.
struct PeriodSum {
    std::uint64_t periods = 0;
    std::uint64_t ms = 0;
};

PeriodSum promised_within(const ReadView& view, const wire::Calendar& calendar, Span dates) {
    if (!has_periods(calendar) || dates.from >= dates.until) {
        return {};
    }
    const std::uint64_t first = period_at(calendar, TimeMs{dates.from});
    const std::uint64_t last = period_at(calendar, TimeMs{dates.until - 1});
    PeriodSum sum;
    // Only a calendar of days leaves periods out, so those of one piece are equally long.
    const auto add = [&](std::uint64_t from, std::uint64_t end) {
        if (from < end) {
            const std::uint64_t promised = promised_periods(view, calendar, from, end);
            const std::uint64_t ms = common_ms(
                dates, {period_begin(calendar, from).value, period_begin(calendar, end).value});
            sum.periods += promised;
            sum.ms += ms - (ms / (end - from) * (end - from - promised));
        }
    };
    add(first, first + 1);
    add(first + 1, last);
    add(std::max(last, first + 1), last + 1);
    return sum;
}

std::uint64_t first_period_in_grace(const ReadView& view, const wire::Calendar& calendar,
                                    TimeMs now) {
    std::uint64_t period = period_at(calendar, now);
    for (int back = 0;
         back < kPeriodsInGraceMax && period > 0 && period_due(view, calendar, period - 1) > now;
         ++back) {
        --period;
    }
    return period;
}

std::uint64_t stopped_within(const ReadView& view, const Context& context,
                             const wire::OrderRecord& order, Span run, TimeMs seen_by) {
    const auto licence = peek_existing<tables::Grant>(view, order.usage_grant());
    Spans stops;
    if (follows_dates(view, order.id())) {
        stops = barred_spans(view, context, order.usage_grant(), *licence);
        add_spans(owed_time(view, context, order, seen_by).unearned, stops);
    } else {
        stops = stopped_spans(view, context, order.usage_grant(), *licence);
        add_stops_of_newest_before_6(view, order.asset(), run.from, stops);
    }
    std::erase_if(stops, [](const Span& stop) { return stop.from >= stop.until; });
    std::ranges::sort(stops, {}, &Span::from);
    std::uint64_t stopped = 0;
    for (const Span& stop : stops) {
        stopped += common_ms(stop, run);
        run.from = std::max(run.from, stop.until);
    }
    return stopped;
}

Reckoning reckon_by_time(const ReadView& view, const Context& context,
                         const wire::OrderRecord& order, Span span, TimeMs before, TimeMs seen_by) {
    const Span run{span.from,
                   std::clamp(std::min(context.time, before).value, span.from, span.until)};
    const std::uint64_t stopped = stopped_within(view, context, order, run, seen_by);
    const auto price_of = [&](std::uint64_t ms) {
        return fraction_of(amount_of(order.price()), ms, span.until - span.from);
    };
    const Amount earned = price_of(run.until - run.from - stopped);
    return {.earned = earned, .missed = excess_of(price_of(run.until - run.from), earned)};
}

PeriodTally tally_by_weeks(const ReadView& view, const Context& context,
                           const wire::OrderRecord& order, TimeMs before, TimeMs seen_by) {
    const auto account = find_account(view, order.id());
    const Span paid = dates_paid_for(*account);
    const std::uint64_t lead = paid.from - std::min(paid.from, account->from_ms());
    PeriodTally tally{.is_over = or_blank(find_deposit(view, order.id()))->closed_ms() != 0};
    for (const auto& [number, period] : owed_periods(view, context, order)) {
        const Span dates = dates_of_period(account->calendar(), number);
        // A delivered edition that is older than the owed periods earns like one of them. Otherwise
        // the last edition of an abandoned series would be free.
        const bool is_extra = dates.until <= paid.from && !account->repeats_edition();
        const std::uint64_t ms = is_extra ? dates.until - dates.from : common_ms(dates, paid);
        // SECURITY: no period earns before its turn, or a seller could fill them all and then sell the series.
        const std::uint64_t turn = dates.from - std::min(dates.from, lead);
        if (ms != 0 && period.awaits_office()) {
            tally.waiting[number] = ms;
        } else if (ms != 0 && period.earns() && period.week.ends_ms <= seen_by.value &&
                   std::max(period.appeared_ms, turn) < before.value) {
            tally.obtained[number] = ms;
        }
    }
    return tally;
}

Reckoning reckon_seen(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                      TimeMs before, TimeMs seen_by) {
    const auto account = find_account(view, order.id());
    const wire::Calendar& calendar = account->calendar();
    const Span paid = dates_paid_for(*account);
    const PeriodSum owed = promised_within(view, calendar, paid);
    if (owed.ms == 0) {
        return reckon_by_time(view, context, order, {account->from_ms(), account->until_ms()},
                              before, seen_by);
    }
    PeriodTally tally = follows_dates(view, order.id())
                            ? tally_by_weeks(view, context, order, before, seen_by)
                            : tally_before_6(view, context, order, before);
    const std::uint64_t in_grace = first_period_in_grace(view, calendar, context.time);
    const Span due{paid.from, std::min(paid.until, period_begin(calendar, in_grace).value)};
    PeriodSum missed = tally.is_over ? owed : promised_within(view, calendar, due);
    PeriodSum obtained;
    for (const auto& [period, ms] : tally.obtained) {
        obtained = {obtained.periods + 1, obtained.ms + ms};
    }
    tally.obtained.merge(tally.waiting);
    for (const auto& [period, ms] : tally.obtained) {
        if (tally.is_over || period < in_grace) {
            missed.periods -= std::min<std::uint64_t>(missed.periods, 1);
            missed.ms -= std::min(missed.ms, ms);
        }
    }
    const Amount price = amount_of(order.price());
    return {.earned = fraction_of(price, obtained.ms, owed.ms),
            .missed = excess_of(price, fraction_of(price, owed.ms - missed.ms, owed.ms)),
            .periods_owed = owed.periods,
            .periods_obtained = std::min(obtained.periods, owed.periods),
            .periods_missed = missed.ms == 0 ? 0 : missed.periods};
}

}  // namespace

Amount fraction_of(Amount amount, std::uint64_t part, std::uint64_t whole) {
    if (part >= whole) {
        return amount;
    }
    const Amount each = amount.divided_by(whole);
    const Amount remainder = *amount.minus(*each.times(whole));
    return *each.times(part)->plus(remainder.times(part).value_or(Amount()).divided_by(whole));
}

Span dates_of_period(const wire::Calendar& calendar, std::uint64_t period) {
    return {period_begin(calendar, period).value, period_begin(calendar, period + 1).value};
}

std::uint64_t common_ms(Span one, Span other) {
    const std::uint64_t until = std::min(one.until, other.until);
    return until - std::min(until, std::max(one.from, other.from));
}

Span dates_paid_for(const wire::OrderAccountRecord& account) {
    return {account.dated_from_ms(),
            account.dated_from_ms() + (account.until_ms() - account.from_ms())};
}

Span owed_dates(const wire::OrderAccountRecord& account) {
    const wire::Calendar& calendar = account.calendar();
    if (!has_periods(calendar)) {
        return {};
    }
    const Span paid = dates_paid_for(account);
    return {dates_of_period(calendar, period_at(calendar, TimeMs{paid.from})).from,
            dates_of_period(calendar, period_at(calendar, TimeMs{paid.until - 1})).until};
}

TimeMs late_editions_end(const ReadView& view, const Context& context,
                         const wire::OrderRecord& order) {
    const std::uint64_t until = find_account(view, order.id())->until_ms();
    const std::uint64_t gained =
        deposit_term_end(view, context, order).value -
        peek_existing<tables::Grant>(view, order.usage_grant())->valid_until_ms();
    const std::uint64_t end = until + std::min(gained, kUntilDecided - until);
    // A period whose price has gone back is no longer owed.
    const std::uint64_t closed = or_blank(find_deposit(view, order.id()))->closed_ms();
    return TimeMs{closed == 0 ? end : std::clamp(closed, until, end)};
}

TimeMs obtainable_before(const ReadView& view, const Context& context,
                         const wire::OrderRecord& order) {
    const auto licence = peek_existing<tables::Grant>(view, order.usage_grant());
    const std::uint64_t closed = or_blank(find_deposit(view, order.id()))->closed_ms();
    const std::uint64_t moment = closed == 0 ? context.time.value : closed;
    for (const Span& stop : stopped_spans(view, context, order.usage_grant(), *licence)) {
        if (stop.from <= moment && moment <= stop.until) {
            return TimeMs{stop.from};
        }
    }
    return TimeMs{kUntilDecided};
}

Reckoning reckon(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                 TimeMs before) {
    return reckon_seen(view, context, order, before, TimeMs{kUntilDecided});
}

Amount seen_price(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                  TimeMs moment) {
    return reckon_seen(view, context, order, TimeMs{moment.value + 1}, moment).earned;
}

TimeMs weeks_end(const ReadView& view, const Context& context, const wire::OrderRecord& order) {
    const auto account = find_account(view, order.id());
    return TimeMs{promised_within(view, account->calendar(), dates_paid_for(*account)).ms == 0
                      ? owed_time(view, context, order, context.time).awaited_ms
                      : owed_periods_end(view, context, order)};
}

}  // namespace sanquan::contracts
