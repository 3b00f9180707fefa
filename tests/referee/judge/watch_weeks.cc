// The part of the watch that measures how long a subscriber could download each edition.
#include <algorithm>
#include <utility>

#include "tests/referee/judge/plan.h"
#include "tests/referee/judge/watch.h"

namespace sanquan::referee {
namespace {

// The seller is marked, or has withdrawn its service since the order.
bool has_seller_failed(const Minutes& minutes, const Deal& deal) {
    const auto since = minutes.withdrawn.find(deal.seller);
    return minutes.assets.at(deal.asset()).undeliverable.contains(deal.server) ||
           (since != minutes.withdrawn.end() && since->second >= deal.placed &&
            deal.server == deal.seller);
}

// The servers of the owners that are not marked.
Names servers_of_owners(const Minutes& minutes, const Deal& deal) {
    const Asset& asset = minutes.assets.at(deal.asset());
    Names servers;
    for (const auto& [owner, part] : asset.owners) {
        if (owner == deal.buyer || asset.undeliverable.contains(owner)) {
            continue;
        }
        if (minutes.serving.contains(owner)) {
            servers.insert(owner);
        } else if (asset.servers.contains(owner) && !asset.servers.at(owner).empty()) {
            servers.insert(asset.servers.at(owner));
        }
    }
    return servers;
}

// Such a renewal moves forward once that term's deposit is returned, and its delivered edition then earns.
bool follows_revoked_term(const Minutes& minutes, const Deal& deal) {
    const auto before = minutes.deals.find(deal.follows);
    return before != minutes.deals.end() && before->second.held() != 0 &&
           minutes.revoked.contains(before->second.licence);
}

}  // namespace

void Watch::note_account(Deal& deal, const Event& event) {
    for (auto& [id, other] : minutes.deals) {
        // A renewal moves forward when the term before it is returned.
        if (&other == &deal || (deal.is_undone && !other.follows.empty())) {
            other.dates = ledger.dates(id);
        }
    }
    if (event.act.operation.has_place_order()) {
        const auto& editions = minutes.assets.at(deal.asset()).editions;
        deal.first_edition = editions.contains(deal.dates.edition) ? deal.dates.edition : 1;
        deal.is_by_former_owner =
            minutes.assets.at(deal.asset()).former_owners.contains(deal.seller);
        const auto before = minutes.deals.find(deal.follows);
        deal.repeats_edition = before != minutes.deals.end() &&
                               editions.at(deal.first_edition).appeared <
                                   std::max(before->second.dates.from, before->second.placed) +
                                       before->second.term() &&
                               (!before->second.is_undone || before->second.repeats_edition ||
                                flow_of(before->second.flows, deal.buyer) != 0);
    }
    if (deal.is_subscription() && !event.flows.empty()) {
        const Fen paid = -flow_of(deal.flows, deal.buyer) - deal.held();
        deal.weeks.paid_early =
            std::max(deal.weeks.paid_early, paid - earned_by(minutes, deal, now()));
    }
}

bool Watch::has_weeks(const Deal& deal) const {
    return minutes.is_exact && deal.is_subscription() && deal.settled != kNever && deal.held() != 0;
}

void Watch::look_at_weeks(Deal& deal, bool asks_each) {
    Weeks& weeks = deal.weeks;
    const bool are_same =
        !asks_each && weeks.running.size() + weeks.barred.size() > 2 && !have_weeks_changed(deal);
    const auto ran = std::exchange(weeks.running, {});
    const auto barred = std::exchange(weeks.barred, {});
    if (!has_weeks(deal)) {
        return;
    }
    const bool has_failed = has_seller_failed(minutes, deal);
    const Names substitutes = has_failed ? servers_of_owners(minutes, deal) : Names();
    const auto is_substituted = [&](std::uint32_t number) {
        return std::ranges::any_of(substitutes, [&](const std::string& server) {
            return ledger.access({.server = server, .order = deal.id, .edition = number}).code ==
                   Code::kOk;
        });
    };
    if (has_failed && substitutes.empty()) {
        weeks.was_barred = true;
        return;
    }
    const bool may_move = follows_revoked_term(minutes, deal);
    for (const auto& [number, edition] : minutes.assets.at(deal.asset()).editions) {
        const bool may_earn =
            can_earn(minutes, deal, number) || (may_move && number == deal.first_edition);
        if (edition.appeared == kNever || !may_earn) {
            continue;
        }
        if (are_same && !has_failed && (ran.contains(number) || barred.contains(number))) {
            (ran.contains(number) ? weeks.running : weeks.barred).insert(number);
            continue;
        }
        const Code code = ask(deal, number).code;
        if (code == Code::kOk && has_failed && !is_substituted(number)) {
            weeks.was_barred = true;
            continue;
        }
        if (code == Code::kOk) {
            deal.obtained.emplace(number, now());
        }
        if (code == Code::kOk ||
            (weeks.is_barred_by_buyer && includes(minutes, deal, number, weeks.delay))) {
            weeks.running.insert(number);
            continue;
        }
        const bool is_expired =
            code == Code::kGrantExpired && !minutes.revoked.contains(deal.licence);
        if (is_expired && ran.contains(number)) {
            weeks.cut.insert(number);
        }
        if (includes(minutes, deal, number, weeks.delay)) {
            weeks.barred.insert(number);
            // The ledger names a licence's expiry before a verdict that also bars the edition.
            weeks.was_barred |= is_expired ? !minutes.assets.at(deal.asset()).failed_reviews.empty()
                                           : code != Code::kEditionNotIncluded;
        }
    }
}

// Bars apply to all editions that were not recalled, or to those since a complaint. So it is enough to ask about a few.
bool Watch::have_weeks_changed(const Deal& deal) const {
    const auto& editions = minutes.assets.at(deal.asset()).editions;
    const auto differs = [&](const std::set<std::uint32_t>& numbers, bool was_open) {
        bool is_first = true;
        return std::ranges::any_of(numbers, [&](std::uint32_t number) {
            return (editions.at(number).is_recalled || std::exchange(is_first, false) ||
                    (!was_open && number == *numbers.rbegin())) &&
                   ask(deal, number).is_open() != was_open;
        });
    };
    return !deal.weeks.is_barred_by_buyer &&
           (differs(deal.weeks.running, true) || differs(deal.weeks.barred, false));
}

// When the last running week ends. A bar may end at any time, so the watch then returns to the moments that acts named.
Ms Watch::next_look_at_weeks(Deal& deal) const {
    Ms last = 0;
    for (const std::uint32_t number : deal.weeks.running) {
        last = std::max(last, now() + kOneWeek - deal.weeks.open[number]);
    }
    const auto expiry = minutes.expiries.upper_bound(now());
    return std::min(last == 0 ? kNever : last, expiry == minutes.expiries.end() ? kNever : *expiry);
}

// Only the licence's expiry could take the right to complain away.
void Watch::try_complaint(Deal& deal, Ms time) {
    if (deal.weeks.running.empty() || deal.availability.code != Code::kGrantExpired ||
        deal.hearing.since != kNever || !deal.is_owed_periods()) {
        return;
    }
    const Fork fork(ledger);
    ledger.wait(static_cast<std::uint64_t>(time - 1));
    const Code code =
        ledger
            .send(make_act(deal.buyer, "complain { order: '%' reason: 'Wrong.' evidence: # }",
                           {deal.id}))
            .code;
    deal.weeks.unheard = code == Code::kOk ? deal.weeks.unheard : code;
}

void Watch::count_weeks(Deal& deal, Ms time) {
    try_complaint(deal, time);
    Weeks& weeks = deal.weeks;
    for (const std::uint32_t number : weeks.running) {
        if (const Ms open = weeks.open[number] += time; open >= kOneWeek) {
            weeks.ended.emplace(number, now() + time - (open - kOneWeek));
        }
    }
    if (!deal.availability.is_open() && deal.availability.code != Code::kGrantExpired) {
        weeks.delay += time;
        weeks.was_barred = true;
    }
    count_standing(deal, time);
}

void Watch::count_standing(Deal& deal, Ms time) {
    const Ms from = std::max(now(), deal.dates.from);
    const Ms until = std::min(now() + time, deal.dates.from + deal.term());
    if (!minutes.is_exact || !deal.is_subscription() || deal.is_owed_periods() || until <= from ||
        deal.held() == 0) {
        return;
    }
    const auto& editions = minutes.assets.at(deal.asset()).editions;
    std::uint32_t newest = deal.first_edition;
    for (const auto& [number, edition] : editions) {
        if (number > newest && edition.original >= editions.at(newest).original &&
            edition.appeared <= now() && includes(minutes, deal, number, 0)) {
            newest = number;
        }
    }
    if (deal.settled == kNever) {
        deal.weeks.stood.push_back(
            {newest, from, until, deal.availability.is_open() && !editions.at(newest).is_recalled});
        return;
    }
    // The buyer's own complaint only postpones an edition's week. The ruling says what is refunded for that time.
    const Code code = ask(deal, newest).code;
    const bool is_postponed =
        code == Code::kSubscriptionDisputed &&
        (deal.availability.is_open() || deal.availability.code == Code::kEditionStopped);
    if (code == Code::kOk || is_postponed || deal.weeks.is_barred_by_buyer) {
        deal.weeks.stood.push_back({newest, from, until});
    }
}

}  // namespace sanquan::referee
