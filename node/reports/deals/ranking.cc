#include "node/reports/deals/ranking.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <tuple>
#include <utility>

namespace sanquan::deals {
namespace {

using PurchaseMeasure = std::uint64_t Purchase::*;
using Counterparts = std::tuple<std::string_view, std::string_view, std::string_view>;
using RankedPairs = std::map<Counterparts, RankedPair>;

constexpr std::uint64_t kOrdinaryDealsOfPair = 5;

Counterparts counterparts_of(const Purchase& one) {
    return {one.deal->seller, one.deal->buyer, one.deal->currency};
}

void add_purchase(Business& business, const Purchase& one) {
    business.purchases.push_back(&one);
    business.paid += one.paid;
    business.returned += one.returned;
    business.refunds += one.refunded_percent > 0 ? 1U : 0U;
    business.repeats += one.repetition > 0 ? 1U : 0U;
}

// Reasons of one sort describe the same deals, so they do not add up.
void keep_stronger(RankReason& kept, const RankReason& other) {
    if (other.points > kept.points) {
        kept = other;
    }
}

// One measure of all purchases.
class MarketMeasure {
  public:
    MarketMeasure(const std::vector<Purchase>& all, PurchaseMeasure measure)
        : measure_(measure), rarity_(values_of(all, measure)) {}

    [[nodiscard]] RankReason judge(RankReason::Kind kind, const Business& business) const {
        RankReason reason{.kind = kind, .among = business.purchases.size()};
        std::vector<std::uint64_t> own;
        std::uint64_t largest = 0;
        for (const Purchase* one : business.purchases) {
            // An asset with many buyers has its own usual price, whatever its sector's is.
            const bool is_exempt = kind == RankReason::Kind::kSectorPrice && one->has_many_buyers;
            const std::uint64_t value = own.emplace_back(is_exempt ? 0 : one->*measure_);
            reason.count += value > 0 ? 1U : 0U;
            if (value > largest) {
                largest = value;
                reason.example = one;
            }
        }
        reason.points = largest == 0 ? 0 : rarity_.of(std::move(own));
        return reason;
    }

    [[nodiscard]] RankReason judge_price(RankReason::Kind kind, const Business& business,
                                         std::uint64_t ordinary) const {
        RankReason reason = judge(kind, business);
        if (reason.example != nullptr) {
            reason.points += rarity_.excess(reason.example->*measure_, ordinary);
        }
        return reason;
    }

  private:
    static std::vector<std::uint64_t> values_of(const std::vector<Purchase>& all,
                                                PurchaseMeasure measure) {
        std::vector<std::uint64_t> values;
        values.reserve(all.size());
        for (const Purchase& one : all) {
            values.push_back(one.*measure);
        }
        return values;
    }

    PurchaseMeasure measure_;
    alerts::Rarity rarity_;
};

// A party may spread its refunds over many partners. They count for one of its pairs, so that it does not fill the list.
void judge_refunds(const std::vector<Purchase>& purchases, RankedPairs& pairs) {
    using enum RankReason::Kind;
    const MarketMeasure refunds(purchases, &Purchase::refunded_percent);
    for (auto& [key, pair] : pairs) {
        pair.refunds = refunds.judge(kRefunds, pair.business);
    }
    std::map<std::tuple<RankReason::Kind, std::string_view, std::string_view>, Business> parties;
    for (const Purchase& one : purchases) {
        add_purchase(parties[{kSellersRefunds, one.deal->seller, one.deal->currency}], one);
        add_purchase(parties[{kBuyersRefunds, one.deal->buyer, one.deal->currency}], one);
    }
    for (const auto& [party, business] : parties) {
        RankReason reason = refunds.judge(std::get<RankReason::Kind>(party), business);
        if (reason.points == 0) {
            continue;
        }
        reason.example = std::ranges::max(business.purchases, {}, [&](const Purchase* one) {
            return std::pair(pairs.at(counterparts_of(*one)).business.returned, one->returned);
        });
        RankedPair& pair = pairs.at(counterparts_of(*reason.example));
        if (business.refunds > pair.business.refunds) {
            keep_stronger(pair.refunds, reason);
        }
    }
}

}  // namespace

alerts::Points RankedPair::points() const {
    const alerts::Points strongest = std::max({refunds.points, repeats.points, price.points});
    return (strongest + refunds.points + repeats.points + price.points) / 2;
}

std::vector<RankedPair> rank_pairs(const std::vector<Purchase>& purchases) {
    using enum RankReason::Kind;
    RankedPairs pairs;
    for (const Purchase& one : purchases) {
        add_purchase(pairs[counterparts_of(one)].business, one);
    }
    judge_refunds(purchases, pairs);

    std::vector<std::uint64_t> counts;
    counts.reserve(pairs.size());
    for (const auto& [key, pair] : pairs) {
        counts.push_back(pair.business.purchases.size());
    }
    const alerts::Rarity volumes(std::move(counts));
    const MarketMeasure repeats(purchases, &Purchase::repetition);
    const MarketMeasure asset_prices(purchases, &Purchase::asset_distance);
    const MarketMeasure sector_prices(purchases, &Purchase::sector_distance);
    std::vector<RankedPair> ranked;
    for (auto& [key, pair] : pairs) {
        const Business& own = pair.business;
        const std::uint64_t count = own.purchases.size();
        pair.repeats = repeats.judge(kRepeats, own);
        keep_stronger(pair.repeats, {kManyDeals, volumes.excess(count, kOrdinaryDealsOfPair),
                                     own.purchases.back(), count, count});
        pair.price = asset_prices.judge_price(kAssetPrice, own, kAssetDistanceMin);
        keep_stronger(pair.price, sector_prices.judge_price(kSectorPrice, own, kSectorDistanceMin));
        if (pair.points() > 0) {
            ranked.push_back(std::move(pair));
        }
    }
    std::ranges::sort(ranked, {}, [](const RankedPair& one) {
        return std::tuple(-one.points(), -one.business.paid, one.business.purchases.front());
    });
    return ranked;
}

}  // namespace sanquan::deals
