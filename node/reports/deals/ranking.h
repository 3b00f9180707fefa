// Ranks pairs of seller and buyer by how rare their business is (docs/reference/deal-alerts.md). Pure.
#pragma once

#include <cstdint>
#include <vector>

#include "node/reports/alerts/rarity.h"
#include "node/reports/deals/purchases.h"

namespace sanquan::deals {

// Purchases in one currency, oldest first.
struct Business {
    std::vector<const Purchase*> purchases;
    Sum paid = 0;
    Sum returned = 0;
    std::uint64_t refunds = 0;
    std::uint64_t repeats = 0;
};

struct RankReason {
    enum class Kind : std::uint8_t {
        kRefunds,
        kSellersRefunds,  // to all its buyers
        kBuyersRefunds,   // from all its sellers
        kRepeats,
        kManyDeals,
        kAssetPrice,
        kSectorPrice,
    };

    Kind kind = Kind::kRefunds;
    alerts::Points points = 0;  // 0: there is no such reason
    const Purchase* example = nullptr;
    std::uint64_t count = 0;  // of the refunds or repeats
    std::uint64_t among = 0;  // so many deals
};

struct RankedPair {
    Business business;
    RankReason refunds;
    RankReason repeats;
    RankReason price;

    // The lesser reasons count half, because in a large market some honest pairs have a little of each.
    [[nodiscard]] alerts::Points points() const;
};

// The pairs that have any reason, most unusual first. They point into `purchases`.
std::vector<RankedPair> rank_pairs(const std::vector<Purchase>& purchases);

}  // namespace sanquan::deals
