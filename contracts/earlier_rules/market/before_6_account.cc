#include "contracts/earlier_rules/market/before_6_account.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/core/working_days.h"
#include "contracts/market/deposits/escrow.h"
#include "contracts/market/disputes/disputes.h"
#include "contracts/market/listings/plans.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/fixed_terms.h"
#include "contracts/market/orders/holding.h"
#include "contracts/money/deposit_records.h"
#include "contracts/rights/editions/calendar.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/stops/clock.h"
#include "contracts/rights/stops/delivery_stops.h"
#include "ledger/model/state_keys.h"
#include "ledger/model/stop_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: the calendar already shows which editions an office has stopped. Only this many recent
// ones are read to find other bars.
constexpr std::size_t kRereadEditionsMax = 64;

bool was_obtainable(const ReadView& view, const wire::OrderRecord& order, std::uint32_t number) {
    const auto edition = find_edition(view, order.asset(), number);
    return edition && edition->status() == wire::EDITION_PUBLISHED &&
           (edition->withdrawn_ms() == 0 || edition->withdrawn_ms() >= order.placed_ms()) &&
           require_released(view, order.asset(), edition->content()).passed();
}

// Whether the order skipped this earlier edition, for instance because it was withdrawn or stopped
// at the time. Only a purchased history or a renewed order includes such an edition.
bool was_passed_over(const ReadView& view, const wire::OrderRecord& order, std::uint32_t number) {
    const auto original_of_number = [&](std::uint32_t one) {
        return find_edition(view, order.asset(), one)->original();
    };
    const auto first = find_edition(view, order.asset(), original_of_number(number));
    const std::uint64_t placed = order.placed_ms();
    if (first->published_ms() == 0 || first->published_ms() >= placed ||
        edition_moment(view, *first).value >= placed) {
        return false;
    }
    const auto place = holding_record(view, order.id());
    return place->renews().empty() &&
           first->number() != (place->edition() == 0 ? 1 : original_of_number(place->edition())) &&
           placed - first->published_ms() > plan_of(view, order.listing())->plan().history_ms();
}

// An edition's stop may be lifted only when the licence is over, or stopped itself. The buyer then never had a moment to get it.
bool was_freed_too_late(const ReadView& view, const Context& context,
                        const wire::OrderRecord& order, std::uint32_t number) {
    const auto edition = find_edition(view, order.asset(), number);
    Spans stops = spans_of(view, keys::content(edition->content()));
    if (stops.empty()) {
        return false;
    }
    const auto licence = peek_existing<tables::Grant>(view, order.usage_grant());
    add_spans(stopped_spans(view, context, order.usage_grant(), *licence), stops);
    const std::uint64_t from = std::max(edition->published_ms(), order.placed_ms());
    const TimeMs freed{end_after({from, from + 1}, std::move(stops)) - 1};
    return freed > context.time || freed >= std::min(deposit_term_end(view, context, order),
                                                     licence_lost_at(view, context, order));
}

// kUntilDecided if the buyer could have none of the period's files.
std::uint64_t obtainable_since(const ReadView& view, const Context& context,
                               const wire::OrderRecord& order, const wire::PeriodEntry& entry) {
    const auto counts = [&](std::uint32_t number) {
        return was_obtainable(view, order, number) && !was_passed_over(view, order, number) &&
               !was_freed_too_late(view, context, order, number);
    };
    if (counts(entry.edition())) {
        return entry.since_ms();
    }
    for (const std::uint32_t number : entry.others()) {
        if (counts(number)) {
            return find_edition(view, order.asset(), number)->published_ms();
        }
    }
    return kUntilDecided;
}

// Returns the time in which new editions are paid for by this order, and not by the one that it
// renews.
Span time_of_new_editions(const ReadView& view, const Context& context,
                          const wire::OrderRecord& order, const wire::OrderAccountRecord& account) {
    const std::string renews = holding_record(view, order.id())->renews();
    const bool follows = !renews.empty() && has_span(view, renews) &&
                         deposit_status(view, renews) != wire::DEPOSIT_RETURNED;
    const TimeMs earlier_end =
        follows ? late_editions_end(view, context, *peek_order(view, renews).record) : TimeMs{};
    return {std::max(earlier_end.value, account.from_ms()), account.until_ms()};
}

// For each period with an obtainable edition, the milliseconds that it earns.
std::map<std::uint64_t, std::uint64_t> obtained_periods(const ReadView& view,
                                                        const Context& context,
                                                        const wire::OrderRecord& order,
                                                        TimeMs before) {
    const auto account = find_account(view, order.id());
    const wire::Calendar& calendar = account->calendar();
    const Span paid = dates_paid_for(*account);
    std::map<std::uint64_t, std::uint64_t> obtained;
    const auto count = [&](std::uint64_t period, bool is_new) {
        const Span counted{is_new ? 0 : paid.from, paid.until};
        if (const std::uint64_t ms = common_ms(dates_of_period(calendar, period), counted);
            ms != 0) {
            obtained[period] = std::max(obtained[period], ms);
        }
    };
    // The calendar does not know an edition from before rules version 5, or one that has no record.
    const std::uint32_t delivered = std::max(holding_record(view, order.id())->edition(), 1U);
    if (order.placed_ms() <= before.value && was_obtainable(view, order, delivered)) {
        const TimeMs dated = edition_moment(view, *find_edition(view, order.asset(), delivered));
        count(period_at(calendar, dated), !account->repeats_edition());
    }
    const Span fresh = time_of_new_editions(view, context, order, *account);
    const auto entries =
        filled_periods(view, order.asset(), calendar,
                       std::min(account->first_period(), period_at(calendar, TimeMs{paid.from})),
                       period_at(calendar, TimeMs{paid.until - 1}) + 1);
    const std::uint64_t lead = paid.from - std::min(paid.from, account->from_ms());
    for (std::size_t i = 0; i < entries.size(); ++i) {
        const std::uint64_t begins = period_begin(calendar, entries[i].period()).value;
        const bool predates_order = entries[i].since_ms() < order.placed_ms() &&
                                    std::min(order.placed_ms(), paid.from) <= begins;
        const std::uint64_t since = predates_order || i + kRereadEditionsMax >= entries.size()
                                        ? obtainable_since(view, context, order, entries[i])
                                        : entries[i].since_ms();
        // SECURITY: no period earns before its turn, or a seller could fill them all and then sell the series.
        if (std::max(since, begins - std::min(begins, lead)) < before.value) {
            count(entries[i].period(), fresh.from <= since && since < fresh.until);
        }
    }
    return obtained;
}

// A correction only takes its original's place, unless that never appeared.
bool adds_to_series(const ReadView& view, const wire::EditionRecord& edition) {
    return edition.published_ms() != 0 && (edition.original() == edition.number() ||
                                           original_of(view, edition).published_ms() == 0);
}

}  // namespace

PeriodTally tally_before_6(const ReadView& view, const Context& context,
                           const wire::OrderRecord& order, TimeMs before) {
    const TimeMs end = late_editions_end(view, context, order);
    const TimeMs until = std::min({before, end, obtainable_before(view, context, order)});
    return {.obtained = obtained_periods(view, context, order, until),
            .is_over = context.time >= end};
}

void add_stops_of_newest_before_6(const ReadView& view, const std::string& code,
                                  std::uint64_t since, Spans& stops) {
    const std::uint32_t count = edition_count(view, code);
    std::uint64_t next_ms = kUntilDecided;
    for (std::uint32_t back = 0; back < count && back < kRereadEditionsMax && next_ms > since;
         ++back) {
        const auto edition = find_edition(view, code, count - back);
        if (edition && adds_to_series(view, *edition)) {
            for (const Span& stop :
                 stops_of_edition(view, code, edition->content(),
                                  edition_with(view, code, edition->content()))) {
                stops.push_back(
                    {std::max(stop.from, edition->published_ms()), std::min(stop.until, next_ms)});
            }
            next_ms = std::min(next_ms, edition->published_ms());
        }
    }
}

std::uint64_t time_to_look_ms_before_6(const ReadView& view, const Context& context,
                                       const wire::OrderRecord& order, TimeMs moment) {
    const std::uint64_t look = parameter(view, context, Parameter::kSubscriptionMonthMs) / 4;
    const TimeMs earlier{moment.value - std::min(moment.value, look)};
    if (context.time < earlier) {
        return 0;
    }
    const auto account = find_account(view, order.id());
    const Reckoning seen = reckon(view, context, order, earlier);
    const Reckoning all = reckon(view, context, order, TimeMs{moment.value + 1});
    const Amount usual =
        fraction_of(amount_of(order.price()), 2 * look, account->until_ms() - account->from_ms());
    return all.periods_obtained > seen.periods_obtained + 2 &&
                   excess_of(all.earned, seen.earned) > usual
               ? look
               : 0;
}

void reopen_for_paused_editions_before_6(Overlay& overlay, const Context& context,
                                         const wire::OrderRecord& order) {
    constexpr std::uint64_t kLastDownloadsMs = 3ULL * 86'400'000;
    const std::uint64_t complained = complained_at(overlay, order).value;
    const std::uint64_t ends = deposit_term_end(overlay, context, order).value;
    const auto account = find_account(overlay, order.id());
    if (complained >= std::min(ends, account->until_ms())) {
        return;
    }
    if (const TimeMs stopped = obtainable_before(overlay, context, order);
        account->has_calendar() && complained < stopped.value && stopped <= context.time) {
        note_past_stop(overlay, keys::grant(order.usage_grant()),
                       {complained + 1, context.time.value});
        note_settlement(overlay, context, order.usage_grant());
    }
    if (ends <= context.time.value) {
        const TimeMs until{context.time.value + std::min(kLastDownloadsMs, ends - complained)};
        note_past_stop(overlay, keys::grant(order.usage_grant()),
                       {ends - 1, reach_working_day(overlay, context, until).value});
    }
}

}  // namespace sanquan::contracts
