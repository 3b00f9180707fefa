#include "tests/referee/judge/plan.h"

#include <algorithm>

namespace sanquan::referee {
namespace {

constexpr Ms kReleaseStep = 30 * kOneDay;
constexpr Ms kLongestLag = 13 * kOneWeek;

// The part of the owed time that an edition pays for. The delivered one, or a later correction, counts even if its date is earlier or a day off.
Ms weight_of(const Asset& asset, const Deal& deal, const Edition& edition) {
    const Frequency& frequency = deal.frequency;
    const std::int64_t period = frequency.period_at(edition.dated);
    const Ms begin = frequency.begin_of(period);
    const Ms end = frequency.begin_of(period + 1);
    const Ms from = std::max(begin, deal.dates.owed_from);
    const Ms until = std::min(end, deal.dates.owed_from + deal.term());
    const Edition& first = asset.editions.at(deal.first_edition);
    if (edition.original != first.original || edition.recorded < first.recorded) {
        return frequency.promised_in(from, until);
    }
    return end <= from && !deal.repeats_edition ? end - begin : std::max<Ms>(0, until - from);
}

// An edition that is published ahead earns when its period has come.
Ms turn_of(const Deal& deal, const Edition& edition) {
    return deal.frequency.begin_of(deal.frequency.period_at(edition.dated)) -
           std::max<Ms>(0, deal.dates.owed_from - deal.dates.from);
}

// Editions with the same place earn once.
std::int64_t place_of(const Asset& asset, const Deal& deal, std::uint32_t number) {
    return deal.is_owed_periods() ? deal.frequency.period_at(asset.editions.at(number).dated)
                                  : number;
}

Ms deadline_of(const Deal& deal, const Edition& first, const Edition& edition) {
    const Ms usual = deal.dates.from + deal.term() + kOneWeek;
    if (!deal.is_periodic()) {
        return usual;
    }
    const Frequency& frequency = deal.frequency;
    const Ms lag = frequency.begin_of(frequency.period_at(first.recorded)) -
                   frequency.begin_of(frequency.period_at(first.dated) + 1);
    return std::max(usual, frequency.due_of(edition.dated) + std::clamp<Ms>(lag, 0, kLongestLag));
}

bool is_in_periods(const Minutes& minutes, const Deal& deal, const Edition& first,
                   const Edition& edition) {
    // An order after the licence's end is a first one, whichever order it names.
    const bool is_continued =
        !deal.renews.empty() && minutes.deals.at(deal.renews).is_subscription();
    const Ms earliest = std::min(deal.dates.from, is_continued ? kNever : first.dated);
    const Ms span_end = deal.dates.from + deal.term();
    if (deal.renews.empty() && edition.appeared < deal.placed &&
        edition.dated <= std::min(first.dated, deal.placed - 1)) {
        return false;
    }
    if (!deal.is_periodic()) {
        return edition.dated >= earliest && edition.dated < span_end;
    }
    const Frequency& frequency = deal.frequency;
    const std::int64_t period = frequency.period_at(edition.dated);
    const Ms from = std::min(earliest, deal.dates.owed_from);
    return period >= frequency.period_at(from) &&
           (period <= frequency.period_at(deal.dates.owed_from + deal.term() - 1) ||
            edition.dated < span_end);
}

// A complaint is about all but the full months that had their weeks. A lost licence costs no more than the time that it ran.
Fen kept_by_payees(const Minutes& minutes, const Deal& deal, bool is_least) {
    const Ms lost = is_least || minutes.revoked.contains(deal.licence) ? deal.weeks.lost : kNever;
    Fen price = deal.price;
    Fen awarded = 0;
    Fen released = 0;
    const auto release = [&](Ms moment, Ms step) {
        const Ms run = std::clamp<Ms>(moment - deal.dates.from, 0, deal.term()) / step * step;
        released = std::max(
            released, std::min(earned_by(minutes, deal, moment, is_least) * price / deal.price,
                               price * run / deal.term() - awarded));
    };
    for (const Hearing& complaint : deal.complaints) {
        const auto [lowest, highest] =
            std::ranges::minmax(complaint.is_decided ? complaint.verdicts : std::vector{0, kWhole});
        const int refund = is_least ? highest : lowest;
        if (complaint.is_about_delivery) {
            price -= price * refund / kWhole;
            continue;
        }
        release(std::min(complaint.since, lost), kReleaseStep);
        awarded += (price - released - awarded) * refund / kWhole;
    }
    release(lost, 1);
    return released;
}

}  // namespace

Worth worth_of_plan(const Minutes& minutes, const Deal& deal) {
    return deal.price == 0 ? Worth()
                           : Worth{kept_by_payees(minutes, deal, /*is_least=*/true),
                                   kept_by_payees(minutes, deal, /*is_least=*/false)};
}

bool includes(const Minutes& minutes, const Deal& deal, std::uint32_t number, Ms delay) {
    const auto& editions = minutes.assets.at(deal.asset()).editions;
    const Edition& edition = editions.at(editions.at(number).original);
    const Edition& first = editions.at(editions.at(deal.first_edition).original);
    const auto history = deal.terms->plan().history_ms();
    const bool is_history = history != 0 && edition.rank() <= deal.placed &&
                            static_cast<std::uint64_t>(deal.placed - edition.rank()) <= history;
    if (editions.at(number).withdrawn < deal.placed && number != deal.first_edition) {
        return false;
    }
    if (&edition == &first) {
        return true;
    }
    if (!deal.is_subscription()) {
        return is_history && edition.recorded <= deal.placed;
    }
    return (is_history || is_in_periods(minutes, deal, first, edition)) &&
           edition.recorded < deadline_of(deal, first, edition) + delay;
}

bool can_earn(const Minutes& minutes, const Deal& deal, std::uint32_t number) {
    const Asset& asset = minutes.assets.at(deal.asset());
    const Edition& edition = asset.editions.at(number);
    if (edition.is_trivial || deal.weeks.ended.contains(number) ||
        (deal.is_owed_periods() ? weight_of(asset, deal, edition) == 0
                                : !includes(minutes, deal, number, kNever))) {
        return false;
    }
    // A correction must meet the deadline too.
    if (number != deal.first_edition &&
        edition.recorded >=
            deadline_of(deal, asset.editions.at(deal.first_edition), edition) + deal.weeks.delay) {
        return false;
    }
    const std::int64_t place = place_of(asset, deal, number);
    return std::ranges::none_of(deal.weeks.ended, [&](const auto& other) {
        return place_of(asset, deal, other.first) == place;
    });
}

Fen earned_by(const Minutes& minutes, const Deal& deal, Ms moment, bool only_sure) {
    const Asset& asset = minutes.assets.at(deal.asset());
    std::set<std::int64_t> places;
    Ms earned = 0;
    for (const auto& [number, ended] : deal.weeks.ended) {
        const Edition& edition = asset.editions.at(number);
        if (ended > moment || !places.insert(place_of(asset, deal, number)).second) {
            continue;
        }
        if (deal.is_owed_periods()) {
            earned += turn_of(deal, edition) <= moment ? weight_of(asset, deal, edition) : 0;
            continue;
        }
        for (const Standing& time : deal.weeks.stood) {
            if (time.edition == number && (time.is_sure || !only_sure)) {
                earned += std::clamp(moment, time.from, time.until) - time.from;
            }
        }
    }
    const Ms owed = deal.is_owed_periods() ? deal.owed_time() : deal.term();
    return earned == 0 ? 0 : deal.price * earned / std::max(earned, owed);
}

}  // namespace sanquan::referee
