#include "tests/referee/judge/worth.h"

#include <algorithm>

#include "tests/referee/judge/plan.h"

namespace sanquan::referee {
namespace {

// A complaint reaches back to the last full month.
constexpr Ms kMonth = 30 * kOneDay;
// A renewal continues at the period where the term before it stopped, which can lag by so many.
constexpr int kLagPeriods = 3;

double holidays_in(const Minutes& minutes, const Deal& deal) {
    return static_cast<double>(std::ranges::count_if(minutes.holidays.days_off, [&](Ms day) {
        return deal.frequency.skips_days_off && day < deal.span_from + deal.term();
    }));
}

// The buyer could have had it, but did not accept in time, or gave its licence up.
bool was_declined(const Deal& deal, const Edition& edition) {
    const bool has_waited = edition.appeared <= deal.settled &&
                            (deal.settled > deal.accept_by || edition.appeared >= deal.delivered);
    return edition.appeared >= deal.placed && edition.appeared < deal.span_from + deal.term() &&
           (has_waited || deal.cause == Cause::kOwnAct);
}

// Rules before version 6 promise no more than this range. Only what came before `until` is sure to count.
Worth worth_of_editions(const Minutes& minutes, const Deal& deal, Ms until) {
    const Frequency& frequency = deal.frequency;
    const Ms lag = deal.renews.empty() ? 0 : kLagPeriods * frequency.length;
    const Ms end = std::min({until, deal.last_open, deal.span_from + deal.term()});
    std::set<std::int64_t> possible;
    std::set<std::int64_t> certain;
    const Asset& asset = minutes.assets.at(deal.asset());
    const bool is_first = deal.renews.empty() || minutes.deals.at(deal.renews).is_undone;
    for (const auto& [number, edition] : asset.editions) {
        const Ms since = deal.obtained.contains(number) ? deal.obtained.at(number) : kNever;
        // Within one block, nobody can tell whether an edition came before a stop.
        if (since == kNever && !was_declined(deal, edition) && edition.appeared != deal.last_open) {
            continue;
        }

        if (edition.appeared >= deal.span_from - lag ||
            frequency.period_at(edition.dated) >= frequency.period_at(deal.span_from - lag) ||
            (is_first && deal.inspected.contains(number))) {
            possible.insert(frequency.period_at(edition.dated));
        }
        const Ms due = edition.dated - lead_of(minutes, deal);
        if (!edition.is_recalled && frequency.promises(edition.dated) && due >= deal.span_from &&
            edition.appeared <= due + frequency.length && std::max(due, edition.appeared) < end &&
            since < std::min(until, deal.last_open)) {
            certain.insert(frequency.period_at(edition.dated));
        }
    }
    if (is_first && deal.inspected.empty()) {
        possible.insert(0);  // the buyer has confirmed a delivery that no server was asked about
    }
    // The last period may belong to the next term, and so may the one before it where dates lag.
    // The delivered edition makes up for that, unless it was stopped or an earlier term had it.
    const double unowed =
        (asset.had_edition_stopped || lag != 0 ? 2 : 1) + holidays_in(minutes, deal);
    return {
        part_of(deal, static_cast<double>(certain.size()) - unowed, frequency.most_in(deal.term())),
        price_of_periods(minutes, deal, std::ssize(possible))};
}

bool continues(const Minutes& minutes, const std::string& later, const Deal& deal) {
    return later == deal.id || (minutes.deals.contains(later) &&
                                continues(minutes, minutes.deals.at(later).renews, deal));
}

// The only sign that a service answers is a call that its buyer signed for.
Worth worth_of_service(const Minutes& minutes, const Deal& deal, Ms time) {
    std::int64_t calls = 0;
    bool is_carried = false;
    bool has_answered = deal.terms->exclusive();
    for (const auto& [id, meter] : minutes.meters) {
        calls += meter.deal == deal.id ? meter.claimed : 0;
        is_carried |= meter.claimed != 0 && meter.deal != deal.id &&
                      continues(minutes, meter.deal, deal) &&
                      meter.opened < deal.placed + deal.term() && deal.hearing.since == kNever;
        has_answered |= meter.claimed != 0 && continues(minutes, meter.deal, deal) &&
                        (meter.deal == deal.id || meter.opened <= deal.availability.until);
    }
    const Fen used = deal.uses() != 0 ? part_of(deal, static_cast<double>(calls),
                                                static_cast<double>(deal.uses()))
                                      : price_of_time(deal, time + (is_carried ? deal.carried : 0));
    return {calls == 0 && !is_carried ? 0 : used, has_answered ? deal.price : 0};
}

Worth worth_until(const Minutes& minutes, const Deal& deal, Ms until) {
    if (deal.settled == kNever) {
        return {0, deal.delivered == kNever ? 0 : deal.price};
    }
    if (deal.is_paid_at_once()) {
        return {until == kNever ? deal.price : 0, deal.price};
    }
    if (deal.is_periodic()) {
        return worth_of_editions(minutes, deal, until);
    }
    if (deal.is_subscription() && minutes.assets.at(deal.asset()).had_edition_stopped) {
        return {0, deal.price};
    }
    const Ms time = std::min(deal.served, until - std::max(deal.settled, deal.span_from));
    return deal.terms->has_calls()
               ? worth_of_service(minutes, deal, until == kNever ? time : 0)
               : Worth{price_of_time(deal, time - deal.refused - (deal.settled - deal.placed)),
                       deal.price};
}

Worth worth_after_hearing(const Minutes& minutes, const Deal& deal) {
    if (minutes.is_exact && deal.is_subscription()) {
        return worth_of_plan(minutes, deal);
    }
    const Hearing& hearing = deal.hearing;
    const Worth whole = worth_until(minutes, deal, kNever);
    if (hearing.since == kNever) {
        return whole;
    }
    const int lowest = hearing.is_decided ? std::ranges::min(hearing.verdicts) : 0;
    const int highest = hearing.is_decided ? std::ranges::max(hearing.verdicts) : kWhole;
    const Ms run = hearing.since - std::max(deal.settled, deal.span_from) - deal.refused;
    const Fen beyond_dispute = std::min(worth_until(minutes, deal, hearing.since).least,
                                        price_of_time(deal, run / kMonth * kMonth));
    const Fen earned = price_of_use(minutes, deal, hearing.since);
    // Nothing is sure to be earned while a complaint pauses the service.
    const Fen least =
        deal.is_paid_at_once() ? whole.least : worth_until(minutes, deal, hearing.since).least;
    return {beyond_dispute + (least - beyond_dispute) * (kWhole - highest) / kWhole,
            std::min(whole.most, earned + (deal.price - earned) * (kWhole - lowest) / kWhole)};
}

}  // namespace

Ms lead_of(const Minutes& minutes, const Deal& deal) {
    Ms lead = 0;
    for (const std::uint32_t number : deal.inspected) {
        lead =
            std::max(lead, minutes.assets.at(deal.asset()).editions.at(number).dated - deal.placed);
    }
    return lead;
}

Fen part_of(const Deal& deal, double part, double whole) {
    if (part <= 0) {
        return 0;
    }
    return part >= whole ? deal.price
                         : static_cast<Fen>(static_cast<double>(deal.price) * part / whole);
}

Fen price_of_periods(const Minutes& minutes, const Deal& deal, std::int64_t periods) {
    return part_of(deal, static_cast<double>(periods),
                   deal.frequency.fewest_in(deal.term()) - holidays_in(minutes, deal));
}

Fen price_of_time(const Deal& deal, Ms time) {
    return part_of(deal, static_cast<double>(time), static_cast<double>(deal.term()));
}

Fen price_of_use(const Minutes& minutes, const Deal& deal, Ms until) {
    if (deal.is_paid_at_once()) {
        return 0;
    }
    if (minutes.is_exact && deal.is_subscription()) {
        return earned_by(minutes, deal, until);
    }
    if (deal.is_periodic() && deal.settled <= deal.accept_by) {
        // A late edition is beyond complaint only once the buyer had a day to look at it.
        const auto seen = std::ranges::count_if(deal.obtained, [&](const auto& one) {
            const Edition& edition = minutes.assets.at(deal.asset()).editions.at(one.first);
            return one.second + kOneDay < until ||
                   edition.appeared < edition.dated + kLagPeriods * deal.frequency.length;
        });
        return std::min(price_of_periods(minutes, deal, seen + 1),
                        price_of_time(deal, until - deal.placed));
    }
    return deal.terms->has_calls() && deal.uses() != 0 ? worth_of_service(minutes, deal, 0).least
                                                       : price_of_time(deal, until - deal.placed);
}

// A gift counts towards whatever else goes back. Only a ruling on the delivery lowers the price itself.
Worth worth_of(const Minutes& minutes, const Deal& deal) {
    const Worth worth = worth_after_hearing(minutes, deal);
    const bool is_reduced = deal.hearing.since <= deal.settled || !deal.is_subscription();
    return {std::min(worth.least - deal.given_afterwards,
                     (is_reduced ? worth.least : deal.price) - deal.given),
            std::min(worth.most, deal.price - deal.given)};
}

Fen price_of_calls(const Minutes& minutes, const Deal& deal) {
    const auto& offer = deal.terms->calls();
    const Fen per_calls = std::max<Fen>(1, offer.per_calls());
    Fen sum = 0;
    for (const auto& [id, meter] : minutes.meters) {
        if (meter.deal == deal.id) {
            sum += (meter.claimed * fen_in(offer.price()) + per_calls - 1) / per_calls;
        }
    }
    return sum;
}

Fen net_payment(const Minutes& minutes, const Deal& deal) {
    return -flow_of(deal.flows, deal.buyer) - price_of_calls(minutes, deal);
}

}  // namespace sanquan::referee
