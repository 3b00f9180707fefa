// Dates: they alone decide what a plan includes, and a punctual seller earns the whole price.
#include <algorithm>

#include "tests/referee/judge/plan.h"
#include "tests/referee/judge/questions.h"

namespace sanquan::referee {
namespace {

// A renewal keeps the editions of the terms before it.
bool is_held(const Minutes& minutes, const Deal& deal, std::uint32_t number) {
    return includes(minutes, deal, number, deal.weeks.delay) ||
           (!deal.follows.empty() && is_held(minutes, minutes.deals.at(deal.follows), number));
}

// A first term begins now, with the present period or that of its edition. A renewal leaves no gap.
bool has_fair_dates(const Minutes& minutes, const Deal& deal) {
    const Frequency& frequency = deal.frequency;
    if (deal.follows.empty()) {
        const auto begins_with = [&](Ms moment) {
            return deal.dates.owed_from == frequency.begin_of(frequency.period_at(moment));
        };
        const Ms dated = minutes.assets.at(deal.asset()).editions.at(deal.first_edition).dated;
        return deal.dates.from == deal.placed &&
               (!deal.is_periodic() || begins_with(deal.placed) || begins_with(dated));
    }
    const Deal& before = minutes.deals.at(deal.follows);
    if (deal.renews.empty() || !before.is_subscription() ||
        before.dates.from + before.term() < deal.placed) {
        return true;
    }
    return deal.dates.from == before.dates.from + before.term() &&
           (!deal.is_periodic() || frequency != before.frequency ||
            deal.dates.owed_from == before.dates.owed_from + before.term());
}

}  // namespace

void ask_dates(const Minutes& minutes, const Event& event, Findings& findings) {
    if (!event.act.operation.has_place_order()) {
        return;
    }
    const Deal& deal = minutes.deals.at(event.receipt.subject);
    if (!deal.is_subscription()) {
        return;
    }
    const auto& editions = minutes.assets.at(deal.asset()).editions;
    const bool skips_newest = std::ranges::any_of(editions, [&](const auto& one) {
        const Edition& edition = one.second;
        return one.first == edition.original && one.first != 1 && edition.appeared != kNever &&
               !edition.is_waiting && !edition.is_recalled &&
               edition.rank() > editions.at(deal.first_edition).rank();
    });
    if (skips_newest || !has_fair_dates(minutes, deal)) {
        findings.push_back({Question::kDates, "dates-shifted",
                            title_of(deal) + " begins with edition " +
                                std::to_string(deal.first_edition) + " and is owed dates from " +
                                std::to_string(deal.dates.owed_from)});
    }
}

void ask_dates(const Minutes& minutes, const Deal& deal, Findings& findings) {
    const bool is_undisturbed = deal.is_owed_periods() && deal.price != 0 &&
                                deal.settled != kNever && !deal.weeks.was_barred &&
                                deal.hearing.since == kNever && deal.given == 0 &&
                                deal.refused == 0 && deal.cause == Cause::kOther;
    for (const auto& [number, edition] : minutes.assets.at(deal.asset()).editions) {
        const std::string name = " edition " + std::to_string(number);
        if (deal.obtained.contains(number)) {
            if (edition.content != deal.content && !is_held(minutes, deal, number)) {
                findings.push_back(
                    {Question::kDates, "edition-outside", title_of(deal) + " opened" + name});
            }
        } else if (is_undisturbed && edition.appeared != kNever && !edition.is_recalled &&
                   edition.original == number && can_earn(minutes, deal, number) &&
                   includes(minutes, deal, number, 0)) {
            findings.push_back({Question::kDates, "edition-withheld",
                                title_of(deal) + " never opened the punctual" + name});
        }
    }
}

}  // namespace sanquan::referee
