#include "node/reports/alerts/round_trips.h"

#include <algorithm>
#include <iterator>
#include <set>

namespace sanquan::alerts {
namespace {

// BOUND: these keep the work per trade constant. docs/reference/journal.md states them.
constexpr std::size_t kRememberedSalesMax = 64;
constexpr std::size_t kSearchedPartiesMax = 32;

void remember(Trades& sales, const Trade& trade) {
    if (sales.size() == kRememberedSalesMax) {
        sales.erase(sales.begin());
    }
    sales.push_back(trade);
}

void report_circle(Inspection& now, Trades circle, std::size_t parties) {
    bool is_new = false;
    for (const Trade& sale : circle) {
        is_new = now.claim(Rule::kCircle, sale.seller, sale.buyer) || is_new;
    }
    if (is_new) {
        now.findings.push_back({Rule::kCircle, &Thresholds::period_ms, std::move(circle), parties});
    }
}

// `sales` are the asset's, ending with the newest. Returns whether they form a circle.
bool find_return(Inspection& now, const Trades& sales) {
    const auto left =
        std::ranges::find(sales.rbegin(), sales.rend(), now.trade.buyer, &Trade::seller);
    if (left == sales.rend()) {
        return false;
    }
    Trades trip(std::prev(left.base()), sales.end());
    if (now.age_ms(left->time) <= now.limits.return_ms &&
        now.claim(Rule::kReturn, now.trade.asset, now.trade.buyer)) {
        now.findings.push_back(
            {Rule::kReturn, &Thresholds::return_ms, trip, trip.size(), now.trade.buyer});
    }
    if (trip.size() < 3 || !now.is_recent(left->time)) {
        return false;
    }
    std::set<Name> sellers;
    for (const Trade& sale : trip) {
        sellers.insert(sale.seller);
    }
    report_circle(now, std::move(trip), sellers.size());
    return true;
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

void RoundTrips::inspect(Inspection& now) {
    const Trade& trade = now.trade;
    if (trade.seller == 0 || trade.buyer == 0 || trade.seller == trade.buyer) {
        return;
    }
    bool is_circle = false;
    if (trade.kind == journal::Kind::kSale) {
        Trades& sales = by_asset_[trade.asset];
        remember(sales, trade);
        is_circle = find_return(now, sales);
        find_to_and_fro(now, sales);
    }
    find_mutual(now);
    if (!is_circle) {
        find_circle(now);
    }
    remember(by_seller_[trade.seller], trade);
    by_pair_.insert_or_assign({trade.seller, trade.buyer}, trade);
}

void RoundTrips::find_mutual(Inspection& now) const {
    const auto back = by_pair_.find({now.trade.buyer, now.trade.seller});
    const auto [first, second] = std::minmax(now.trade.seller, now.trade.buyer);
    if (back != by_pair_.end() && now.is_recent(back->second.time) &&
        now.claim(Rule::kMutual, first, second)) {
        now.findings.push_back(
            {Rule::kMutual, &Thresholds::period_ms, {back->second, now.trade}, 2});
    }
}

// Every busy market has circles of unrelated sales, so the search follows only similar prices.
void RoundTrips::find_circle(Inspection& now) const {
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
        const auto sold = by_seller_.find(link.sale->buyer);
        if (sold == by_seller_.end() || link.length >= now.limits.circle_parties_max) {
            continue;
        }
        for (auto sale = sold->second.rbegin(); sale != sold->second.rend(); ++sale) {
            if (!fits(*sale)) {
                continue;
            }
            if (sale->buyer == trade.seller && at != 0) {
                report_circle(now, circle_of(links, at, *sale), link.length + 1);
                return;
            }
            const auto has_buyer = [&](const Link& one) { return one.sale->buyer == sale->buyer; };
            if (sale->buyer != trade.seller && links.size() < kSearchedPartiesMax &&
                std::ranges::none_of(links, has_buyer)) {
                links.push_back({&*sale, at, link.length + 1});
            }
        }
    }
}

void RoundTrips::forget(const Inspection& now) {
    const std::uint64_t kept_ms = std::max(now.limits.return_ms, now.limits.period_ms);
    std::erase_if(by_asset_,
                  [&](const auto& one) { return now.age_ms(one.second.back().time) > kept_ms; });
    std::erase_if(by_seller_,
                  [&](const auto& one) { return !now.is_recent(one.second.back().time); });
    std::erase_if(by_pair_, [&](const auto& one) { return !now.is_recent(one.second.time); });
}

}  // namespace sanquan::alerts
