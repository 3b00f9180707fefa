// Paid deals, each measured by its refund, its repetition and its price, for the ranking of pairs. Pure.
#pragma once

#include <cstdint>
#include <vector>

#include "ledger/state/read_view.h"
#include "node/reports/deals/deal.h"

namespace sanquan::deals {

constexpr std::uint64_t kWholePercent = 100;
// Prices that are closer than this to the usual one, in percent of the lower, are ordinary.
constexpr std::uint64_t kAssetDistanceMin = 125;
constexpr std::uint64_t kSectorDistanceMin = 300;

struct Purchase {
    const Deal* deal = nullptr;
    std::uint64_t term_ms = 0;  // 0: without an end
    Sum paid = 0;
    Sum returned = 0;
    Sum asset_price = 0;   // the listed one or that of the other buyers, whichever is further away
    Sum sector_price = 0;  // the median of the sector's assets
    bool has_many_buyers = false;

    // In each measure, 0 is ordinary.
    std::uint64_t refunded_percent = 0;
    std::uint64_t repetition =
        0;  // the larger, the sooner it followed a purchase of the same asset
    std::uint64_t asset_distance = 0;
    std::uint64_t sector_distance = 0;
};

// Oldest first. They point into `deals`.
std::vector<Purchase> measure_purchases(const ReadView& state, const std::vector<Deal>& deals);

}  // namespace sanquan::deals
