#include "node/reports/alerts/prices.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace sanquan::alerts {
namespace {

// One expensive purchase and its resale do not corner a market.
constexpr std::size_t kConcentratedTradesMin = 3;

bool are_far_apart(Amount first, Amount second, std::uint64_t factor) {
    const auto limit = std::min(first, second).times(factor);
    return limit && std::max(first, second) > *limit;
}

// BOUND: a price counts as at most 2^116, so that the sum of the largest window cannot overflow.
Amount counted_value(const Trade& trade) {
    constexpr std::uint64_t kRoot = std::uint64_t{1} << 58U;
    static const Amount kMost = *Amount(kRoot).times(kRoot);
    return std::min(trade.price, kMost);
}

}  // namespace

void Window::add(const Trade& trade, std::size_t size_max) {
    trades_.push_back(trade);
    prices_.insert(std::ranges::upper_bound(prices_, trade.price), trade.price);
    value_ = *value_.plus(counted_value(trade));
    for (const Name party : {trade.seller, trade.buyer}) {
        Part& part = parts_[party];
        part = {*part.value.plus(counted_value(trade)), part.trades + 1};
    }
    while (trades_.size() > size_max) {
        drop_oldest();
    }
}

void Window::drop_oldest() {
    const Trade& trade = trades_.front();
    prices_.erase(std::ranges::lower_bound(prices_, trade.price));
    value_ = *value_.minus(counted_value(trade));
    for (const Name party : {trade.seller, trade.buyer}) {
        Part& part = parts_[party];
        part = {*part.value.minus(counted_value(trade)), part.trades - 1};
        if (part.trades == 0) {
            parts_.erase(party);
        }
    }
    trades_.pop_front();
}

bool Window::has_enough(const Thresholds& limits) const {
    return trades_.size() >= std::min(limits.window_trades_min, limits.window_trades);
}

void Window::find_outlier(Inspection& now) const {
    if (!has_enough(now.limits)) {
        return;
    }
    const Amount median = prices_[(prices_.size() - 1) / 2];
    if (are_far_apart(now.trade.price, median, now.limits.median_factor)) {
        now.findings.push_back({.rule = Rule::kPriceOutlier,
                                .threshold = &Thresholds::median_factor,
                                .trades = {now.trade},
                                .count = trades_.size(),
                                .compared = median});
    }
}

void Window::find_concentration(Inspection& now, Name party) const {
    const Part& part = parts_.find(party)->second;
    if (party == 0 || !has_enough(now.limits) || part.trades < kConcentratedTradesMin) {
        return;
    }
    const auto rest = static_cast<std::uint32_t>(kBasisPointsWhole - now.limits.share);
    const Amount allowed = *value_.minus(value_.share_rounded_up(rest));
    if (part.value <= allowed || !now.claim(Rule::kConcentration, now.trade.sector, party)) {
        return;
    }
    Trades own;
    std::ranges::copy_if(trades_, std::back_inserter(own), [&](const Trade& one) {
        return one.seller == party || one.buyer == party;
    });
    now.findings.push_back({Rule::kConcentration, &Thresholds::share, std::move(own),
                            trades_.size(), party, part.value, value_});
}

void Prices::inspect(Inspection& now) {
    const Trade& trade = now.trade;
    Window& window = windows_[{trade.sector, trade.currency, trade.kind}];
    // A payment for uses grows with their number, so it is not a price.
    if (trade.kind != journal::Kind::kPaidUse) {
        Trade& last = last_.find_or_add({trade.asset, trade.currency, trade.kind}, trade);
        if (are_far_apart(trade.price, last.price, now.limits.jump_factor)) {
            now.findings.push_back({Rule::kPriceJump,
                                    &Thresholds::jump_factor,
                                    {last, trade},
                                    now.limits.jump_factor});
        }
        last = trade;
        window.find_outlier(now);
    }
    // Gifts could pull the median to zero, and every price would then be an outlier.
    if (!trade.price.is_zero() && trade.seller != trade.buyer) {
        window.add(trade, now.limits.window_trades);
        window.find_concentration(now, trade.seller);
        window.find_concentration(now, trade.buyer);
    }
}

}  // namespace sanquan::alerts
