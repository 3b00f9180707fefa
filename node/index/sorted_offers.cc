#include "node/index/sorted_offers.h"

#include <algorithm>

namespace sanquan::node {
namespace {

SortedOffers::Traits offer_traits(const ShopRow& row) {
    return {row.way, row.sector, row.frequency, row.currency, row.price.is_zero(), row.is_trial};
}

}  // namespace

Amount price_score(ShopOrder order, const ShopRow& row) {
    if (order == ShopOrder::kCheapest) {
        return Amount(UINT64_MAX).minus(row.price).value_or(Amount());
    }
    return order == ShopOrder::kDearest ? row.price.plus(Amount(1)).value_or(row.price) : Amount();
}

ShopPlaceView SortedOffers::Earlier::place(const ShopEntry* offer) const {
    return {price_score(order, offer->second), offer->second.created_ms, offer->first};
}

std::uint64_t SortedOffers::shown_until(const ShopRow& row) const {
    if (row.way) {
        return UINT64_MAX;
    }
    if (only_public_ && !row.publicity.is_asset_public) {
        return 0;
    }
    return only_public_ && has_form_ ? std::min(row.valid_until_ms, row.publicity.shown_until_ms)
                                     : row.valid_until_ms;
}

void SortedOffers::add(const ShopEntry& offer) {
    const auto& [id, row] = offer;
    const std::uint64_t end = shown_until(row);
    if (end == 0) {
        return;
    }
    by_end_[{end, id}] = &offer;
    Group& group = groups_[offer_traits(row)];
    for (const ShopOrder order : {ShopOrder::kNewest, ShopOrder::kCheapest, ShopOrder::kDearest}) {
        group.try_emplace(order, Earlier{order}).first->second.insert(&offer);
    }
    if (!row.way) {
        ++assets_[row.asset_cursor];
    }
}

void SortedOffers::remove(const ShopEntry& offer) {
    const auto& [id, row] = offer;
    if (by_end_.erase({shown_until(row), id}) == 0) {
        return;
    }
    const Traits traits = offer_traits(row);
    Group& group = groups_.at(traits);
    for (auto& sequence : group) {
        sequence.second.erase(&offer);
    }
    if (group.at(ShopOrder::kNewest).empty()) {
        groups_.erase(traits);
    }
    if (!row.way && --assets_.at(row.asset_cursor) == 0) {
        assets_.erase(row.asset_cursor);
    }
}

void SortedOffers::expire(TimeMs now) {
    while (!by_end_.empty() && by_end_.begin()->first.first <= now.value) {
        remove(*by_end_.begin()->second);
    }
}

}  // namespace sanquan::node
