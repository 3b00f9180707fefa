#include "node/reports/alerts/round_trips.h"

#include <algorithm>
#include <iterator>
#include <set>

namespace sanquan::alerts {
namespace {

// BOUND: these keep the work per trade constant. docs/reference/alerts.md states them.
constexpr std::size_t kRememberedSalesMax = 64;
constexpr std::size_t kSearchedPartiesMax = 32;

void remember(Trades& sales, const Trade& trade) {
    if (sales.size() == kRememberedSalesMax) {
        sales.erase(sales.begin());
    }
    sales.push_back(trade);
}

// Succeeds if the round has a step that was not reported within the period.
bool claim_round(Inspection& now, Rule rule, const Trades& round) {
    bool is_new = false;
    for (const Trade& sale : round) {
        is_new = now.claim(rule, sale.seller, sale.buyer) || is_new;
    }
    return is_new;
}

// `sales` are the asset's, ending with the newest. Returns those that form a circle, if any do.
Trades find_return(Inspection& now, const Trades& sales) {
    const auto left =
        std::ranges::find(sales.rbegin(), sales.rend(), now.trade.buyer, &Trade::seller);
    if (left == sales.rend()) {
        return {};
    }
    Trades trip(std::prev(left.base()), sales.end());
    if (now.age_ms(left->time) <= now.limits.return_ms &&
        now.claim(Rule::kReturn, now.trade.asset, now.trade.buyer)) {
        now.findings.push_back(
            {Rule::kReturn, &Thresholds::return_ms, trip, trip.size(), now.trade.buyer});
    }
    return trip.size() >= 3 && now.is_recent(left->time) ? trip : Trades();
}

void find_to_and_fro(Inspection& now, const Trades& sales) {
    const std::uint64_t count = now.limits.to_and_fro_sales;
    if (sales.size() < count) {
        return;
    }
    const auto first = sales.end() - static_cast<std::ptrdiff_t>(count);
    const auto pair = std::minmax(now.trade.seller, now.trade.buyer);
    const auto is_between_them = [&](const Trade& sale) {
        return std::minmax(sale.seller, sale.buyer) == pair;
    };
    if (!now.is_recent(first->time) || !std::all_of(first, sales.end(), is_between_them)) {
        return;
    }
    const bool is_new = now.claim(Rule::kToAndFro, now.trade.asset, pair.first);
    if (now.claim(Rule::kToAndFro, now.trade.asset, pair.second) || is_new) {
        now.findings.push_back(
            {Rule::kToAndFro, &Thresholds::to_and_fro_sales, Trades(first, sales.end()), count});
    }
}

// A sale that the search for a circle has reached.
struct Link {
    const Trade* sale;
    std::size_t previous;
    std::size_t length;  // sales so far, with the newest trade
};

Trades circle_of(const std::vector<Link>& links, std::size_t at, const Trade& closing) {
    Trades circle{closing, *links.front().sale};
    for (; at != 0; at = links[at].previous) {
        circle.push_back(*links[at].sale);
    }
    std::ranges::sort(circle, {}, &Trade::place);
    return circle;
}

}  // namespace

void RoundTrips::inspect(Inspection& now, const Relations& relations) {
    const Trade& trade = now.trade;
    if (trade.seller == 0 || trade.buyer == 0 || trade.seller == trade.buyer) {
        return;
    }
    Trades circle;
    if (trade.kind == journal::Kind::kSale) {
        Trades& sales = by_asset_[trade.asset];
        remember(sales, trade);
        circle = find_return(now, sales);
        find_to_and_fro(now, sales);
    }
    report(now, Rule::kMutual, find_mutual(now), relations);
    report(now, Rule::kCircle, circle.empty() ? find_circle(now) : std::move(circle), relations);
    customers_.remember(trade);
    remember(by_seller_[trade.seller], trade);
    by_pair_.put({trade.seller, trade.buyer}, trade);
}

// Suspicious round trips have claims of their own, or a routine one would hide them for a period.
void RoundTrips::report(Inspection& now, Rule rule, Trades round, const Relations& relations) {
    if (round.empty()) {
        return;
    }
    const bool is_first = claim_round(now, rule, round);
    const bool is_routine = customers_.explain(round, now.limits, relations);
    Inspection strictly{now.trade, now.limits, suspicious_};
    const bool is_first_suspicious = !is_routine && claim_round(strictly, rule, round);
    if (!is_first && !is_first_suspicious) {
        return;
    }
    std::set<Name> sellers;
    for (const Trade& sale : round) {
        sellers.insert(sale.seller);
    }
    now.findings.push_back({rule, &Thresholds::period_ms, std::move(round), sellers.size()});
    if (is_routine || !is_first) {
        now.findings.back().audience = is_routine ? Audience::kWithoutDeals : Audience::kWithDeals;
    }
}

Trades RoundTrips::find_mutual(const Inspection& now) const {
    const auto* back = by_pair_.find({now.trade.buyer, now.trade.seller});
    return back != nullptr && now.is_recent(back->time) ? Trades{*back, now.trade} : Trades();
}

// Every busy market has circles of unrelated sales, so the search follows only similar prices.
Trades RoundTrips::find_circle(const Inspection& now) const {
    const Trade& trade = now.trade;
    const Amount spread =
        trade.price.share_rounded_up(static_cast<std::uint32_t>(now.limits.circle_spread));
    const Amount lowest = *trade.price.minus(spread);
    const Amount highest = trade.price.plus(spread).value_or(trade.price);
    const auto fits = [&](const Trade& sale) {
        return sale.price >= lowest && sale.price <= highest && sale.currency == trade.currency &&
               now.is_recent(sale.time);
    };
    std::vector<Link> links{{&trade, 0, 1}};
    for (std::size_t at = 0; at < links.size(); ++at) {
        const Link link = links[at];
        const auto* sold = by_seller_.find(link.sale->buyer);
        if (sold == nullptr || link.length >= now.limits.circle_parties_max) {
            continue;
        }
        for (auto sale = sold->rbegin(); sale != sold->rend(); ++sale) {
            if (!fits(*sale)) {
                continue;
            }
            if (sale->buyer == trade.seller && at != 0) {
                return circle_of(links, at, *sale);
            }
            const auto has_buyer = [&](const Link& one) { return one.sale->buyer == sale->buyer; };
            if (sale->buyer != trade.seller && links.size() < kSearchedPartiesMax &&
                std::ranges::none_of(links, has_buyer)) {
                links.push_back({&*sale, at, link.length + 1});
            }
        }
    }
    return {};
}

void RoundTrips::forget(const Inspection& now) {
    const std::uint64_t kept_ms = std::max(now.limits.return_ms, now.limits.period_ms);
    by_asset_.erase_if([&](const auto& one) { return now.age_ms(one.back().time) > kept_ms; });
    by_seller_.erase_if([&](const auto& one) { return !now.is_recent(one.back().time); });
    by_pair_.erase_if([&](const auto& one) { return !now.is_recent(one.time); });
    suspicious_.erase_if([&](const auto& one) { return !now.is_recent(one); });
    customers_.forget(now);
}

}  // namespace sanquan::alerts
