#include "node/reports/alerts/customers.h"

#include <algorithm>
#include <set>

namespace sanquan::alerts {
namespace {

// BOUND: this keeps the work per alert constant. docs/reference/deal-alerts.md states both figures.
constexpr std::size_t kRememberedLicencesMax = 8;
constexpr std::size_t kOtherCustomersMin = 2;

// Outsiders must have bought at least half of the licences, so that a few real customers cannot cover for many staged purchases.
bool is_like_the_others(const Trade& trade, const Trades& licences, const std::set<Name>& insiders,
                        const Thresholds& limits) {
    const Amount lowest = *trade.price.minus(
        trade.price.share_rounded_up(static_cast<std::uint32_t>(limits.circle_spread)));
    std::set<Name> customers;
    std::size_t alike = 0;
    for (const Trade& other : licences) {
        if (!insiders.contains(other.buyer) && other.kind == trade.kind &&
            other.currency == trade.currency && other.price >= lowest) {
            customers.insert(other.buyer);
            ++alike;
        }
    }
    return customers.size() >= kOtherCustomersMin && 2 * alike >= licences.size();
}

}  // namespace

void Customers::remember(const Trade& trade) {
    if (trade.kind == journal::Kind::kSale) {
        return;
    }
    Trades& licences = by_asset_[trade.asset];
    if (licences.size() == kRememberedLicencesMax) {
        licences.erase(licences.begin());
    }
    licences.push_back(trade);
}

bool Customers::explain(const Trades& round, const Thresholds& limits,
                        const Relations& relations) const {
    std::set<Name> insiders;
    for (const Trade& trade : round) {
        const std::vector<Name> group = relations.group_of(trade.buyer, limits.related);
        insiders.insert(group.begin(), group.end());
    }
    return std::ranges::all_of(round, [&](const Trade& trade) {
        const auto* licences = by_asset_.find(trade.asset);
        return licences != nullptr && is_like_the_others(trade, *licences, insiders, limits);
    });
}

void Customers::forget(const Inspection& now) {
    by_asset_.erase_if([&](const auto& one) { return !now.is_recent(one.back().time); });
}

}  // namespace sanquan::alerts
