#include "node/reports/deals/purchases.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

#include "contracts/core/records.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::deals {
namespace {

constexpr std::uint64_t kRepetitionDayMs = 86'400'000;
constexpr std::uint64_t kRepetitionDaysMax = 365;
// Giving a dataset away must not outweigh everything else.
constexpr Sum kPriceDistanceMax = 100'000;
// The ledger itself gives a subscriber back the days that a series has missed.
constexpr std::uint64_t kSubscriptionRefundPercentMin = 20;
constexpr std::size_t kManyBuyers = 5;
constexpr std::size_t kComparableOffersMin = 3;

// An asset or a sector, the way, the currency and the term.
using PriceGroup = std::tuple<std::string_view, Way, std::string_view, std::uint64_t>;

// A buyer that is refunded after a complaint still has the data.
bool is_purchase(const ReadView& state, const Deal& deal) {
    using namespace contracts;
    return !deal.hides_sums && !deal.hides_price && deal.seller != deal.buyer &&
           (deal.agreed > 0 || deal.sums.paid > 0 || deal.listed.value_or(0) > 0) &&
           (deal.standing != Standing::kCancelled ||
            !or_blank(peek<tables::Order>(state, deal.order))->delivered().empty());
}

// What is paid for calls or shares grows with their number.
bool has_unit_price(const Deal& deal) {
    return (deal.way == Way::kLicence || deal.way == Way::kSubscription ||
            deal.way == Way::kOwnership) &&
           (deal.agreed > 0 || deal.listed.value_or(0) > 0);
}

std::uint64_t price_distance(Sum price, Sum usual, std::uint64_t least) {
    const Sum lower = std::max<Sum>(std::min(price, usual), 1);
    const auto percent = static_cast<std::uint64_t>(
        std::min(std::max(price, usual) * kWholePercent / lower, kPriceDistanceMax));
    return usual > 0 && percent >= least ? percent : 0;
}

Sum middle_price(const std::vector<Sum>& ascending) {
    return ascending[(ascending.size() - 1) / 2];
}

// The median after one `own` is taken out, or 0.
Sum middle_of_others(const std::vector<Sum>& ascending, Sum own) {
    if (ascending.size() < 2) {
        return 0;
    }
    const std::size_t middle = (ascending.size() - 2) / 2;
    return ascending[ascending[middle] < own ? middle : middle + 1];
}

// A purchase in the second half of the last one's term is a renewal.
void measure_repetition(std::vector<Purchase>& purchases) {
    std::map<std::tuple<std::string_view, std::string_view, std::string_view>, const Purchase*>
        last;
    for (Purchase& one : purchases) {
        const Deal& deal = *one.deal;
        if (!has_unit_price(deal)) {
            continue;
        }
        if (const auto* before = std::exchange(last[{deal.seller, deal.buyer, deal.asset}], &one)) {
            const std::uint64_t gap_ms = deal.time.value - before->deal->time.value;
            if (before->term_ms == 0 || gap_ms < before->term_ms / 2) {
                one.repetition = 1 + kRepetitionDaysMax -
                                 std::min(gap_ms / kRepetitionDayMs, kRepetitionDaysMax);
            }
        }
    }
}

// Returns the usual price. Each buyer counts once, so that a pair cannot make its price usual by repeating it.
Sum measure_offer(const std::vector<Purchase*>& sales) {
    std::map<std::string_view, Sum> first_prices;
    std::vector<Sum> prices;
    for (const Purchase* one : sales) {
        if (first_prices.emplace(one->deal->buyer, one->deal->agreed).second) {
            prices.push_back(one->deal->agreed);
        }
    }
    std::ranges::sort(prices);
    for (Purchase* one : sales) {
        const Deal& deal = *one->deal;
        one->has_many_buyers = prices.size() >= kManyBuyers;
        for (const Sum usual :
             {deal.listed.value_or(0), middle_of_others(prices, first_prices.at(deal.buyer))}) {
            if (const auto distance = price_distance(deal.agreed, usual, kAssetDistanceMin);
                distance > one->asset_distance) {
                one->asset_distance = distance;
                one->asset_price = usual;
            }
        }
    }
    return middle_price(prices);
}

void measure_prices(std::vector<Purchase>& purchases) {
    std::map<PriceGroup, std::vector<Purchase*>> offers;
    // To pay the same price again is no further evidence about that price.
    std::set<std::tuple<std::string_view, std::string_view, Sum>> seen;
    for (Purchase& one : purchases) {
        const Deal& deal = *one.deal;
        if (has_unit_price(deal) && seen.emplace(deal.asset, deal.buyer, deal.agreed).second) {
            offers[{deal.asset, deal.way, deal.currency, one.term_ms}].push_back(&one);
        }
    }
    std::map<PriceGroup, std::vector<Sum>> sectors;
    const auto prices_in = [&](std::string_view sector, const Deal& like) -> std::vector<Sum>& {
        return sectors[{sector, like.way, like.currency, 0}];
    };
    for (const auto& [offer, sales] : offers) {
        const Deal& deal = *sales.front()->deal;
        const Sum usual = measure_offer(sales);
        prices_in(deal.sector, deal).push_back(usual);
        prices_in("", deal).push_back(usual);
    }
    for (auto& [sector, prices] : sectors) {
        std::ranges::sort(prices);
    }
    for (const auto& [offer, sales] : offers) {
        const Deal& deal = *sales.front()->deal;
        const auto& own = prices_in(deal.sector, deal);
        const auto& prices = own.size() < kComparableOffersMin ? prices_in("", deal) : own;
        for (Purchase* one : sales) {
            one->sector_price = prices.size() < kComparableOffersMin ? 0 : middle_price(prices);
            one->sector_distance =
                price_distance(one->deal->agreed, one->sector_price, kSectorDistanceMin);
        }
    }
}

}  // namespace

std::vector<Purchase> measure_purchases(const ReadView& state, const std::vector<Deal>& deals) {
    std::vector<Purchase> purchases;
    for (const Deal& deal : deals) {
        if (!is_purchase(state, deal)) {
            continue;
        }
        Purchase& one = purchases.emplace_back();
        one.deal = &deal;
        if (const auto listing = contracts::peek<contracts::tables::Listing>(state, deal.listing)) {
            one.term_ms = listing->terms().licence_term_ms();
        }
        // The unused part of a deposit for calls is no refund.
        one.returned = has_unit_price(deal) ? deal.sums.returned : deal.sums.refunded;
        // The price may have been paid before the period.
        one.paid = std::max({deal.agreed, deal.sums.paid, one.returned});
        one.refunded_percent =
            static_cast<std::uint64_t>(one.returned * kWholePercent / std::max<Sum>(one.paid, 1));
        if (deal.way == Way::kSubscription &&
            one.refunded_percent < kSubscriptionRefundPercentMin) {
            one.refunded_percent = 0;
        }
    }
    std::ranges::sort(purchases, {},
                      [](const Purchase& one) { return std::pair(one.deal->time, one.deal); });
    measure_repetition(purchases);
    measure_prices(purchases);
    return purchases;
}

}  // namespace sanquan::deals
