#include "node/index/sorted_offers.h"

#include <algorithm>

namespace sanquan::node {
namespace {

SortedOffers::Traits offer_traits(const ShopRow& row) {
    return {row.way, row.sector, row.frequency, row.currency, row.price.is_zero(), row.is_trial};
}

auto seek_price(auto& prices, Amount price) {
    return std::ranges::lower_bound(prices, std::pair(price, std::size_t{0}));
}

// The first offer that can lie in `range` and follows `before`.
auto seek_offer(const SortedOffers::Sequence& offers, const PriceRange& range,
                std::optional<ShopPlaceView> before) {
    const ShopOrder order = offers.key_comp().order;
    if (const auto best = order == ShopOrder::kCheapest ? range.min : range.max) {
        const ShopPlaceView start(price_score(order, *best), UINT64_MAX, {});
        before = std::min(start, before.value_or(start));
    }
    return before ? offers.upper_bound(*before) : offers.begin();
}

// Very high prices share a score, so only a lower score ends the range.
bool is_past_range(ShopOrder order, const PriceRange& range, Amount price) {
    const auto worst = order == ShopOrder::kCheapest ? range.max : range.min;
    return worst && price_score(order, price) < price_score(order, *worst);
}

}  // namespace

Amount price_score(ShopOrder order, Amount price) {
    if (order == ShopOrder::kCheapest) {
        return Amount(UINT64_MAX).minus(price).value_or(Amount());
    }
    return order == ShopOrder::kDearest ? price.plus(Amount(1)).value_or(price) : Amount();
}

std::size_t SortedOffers::Group::count(const PriceRange& range) const {
    if (!range.is_limited()) {
        return at(ShopOrder::kNewest).size();
    }
    std::size_t sum = 0;
    for (auto next = seek_price(prices, range.min.value_or(Amount()));
         next != prices.end() && range.contains(next->first); ++next) {
        sum += next->second;
    }
    return sum;
}

void SortedOffers::Group::visit(
    ShopOrder order, const PriceRange& range, const std::optional<ShopPlaceView>& before,
    const std::function<bool(const ShopPlaceView&)>& is_wanted,
    const std::function<void(const ShopPlaceView&, const ShopRow&)>& keep) const {
    const Sequence& offers = at(order);
    const Earlier earlier = offers.key_comp();
    const std::size_t fitting = count(range);
    auto next = seek_offer(offers, range, before);
    for (std::size_t missed = 0;; ++next) {
        if (next == offers.end() || !is_wanted(earlier.place(*next))) {
            return;
        }
        const ShopRow& row = (*next)->second;
        if (range.contains(row.price)) {
            keep(earlier.place(*next), row);
        } else if (is_past_range(order, range, row.price)) {
            return;
        } else if (++missed > fitting) {
            break;
        }
    }
    // So few offers have these prices that it is quicker to go through all of them.
    auto priced = seek_offer(at(ShopOrder::kDearest), range, {});
    for (std::size_t left = fitting; left > 0; ++priced) {
        if (range.contains((*priced)->second.price)) {
            --left;
            if (earlier(*next, *priced)) {
                keep(earlier.place(*priced), (*priced)->second);
            }
        }
    }
}

ShopPlaceView SortedOffers::Earlier::place(const ShopEntry* offer) const {
    return {price_score(order, offer->second.price), offer->second.created_ms, offer->first};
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
        group.sequences.try_emplace(order, Earlier{order}).first->second.insert(&offer);
    }
    auto price = seek_price(group.prices, row.price);
    if (price == group.prices.end() || price->first != row.price) {
        price = group.prices.emplace(price, row.price, 0);
    }
    ++price->second;
    if (!row.way) {
        // When an asset changes, its listings are replaced one by one, so the latest describes it.
        ListedAsset& asset = assets_[row.asset.code];
        if (asset.listings++ > 0) {
            searches_.remove(asset.row);
        }
        asset.row = row.asset;
        searches_.add(asset.row);
    }
}

void SortedOffers::remove(const ShopEntry& offer) {
    const auto& [id, row] = offer;
    if (by_end_.erase({shown_until(row), id}) == 0) {
        return;
    }
    const Traits traits = offer_traits(row);
    Group& group = groups_.at(traits);
    for (auto& sequence : group.sequences) {
        sequence.second.erase(&offer);
    }
    if (const auto price = seek_price(group.prices, row.price); --price->second == 0) {
        group.prices.erase(price);
    }
    if (group.prices.empty()) {
        groups_.erase(traits);
    }
    if (!row.way && --assets_.at(row.asset.code).listings == 0) {
        searches_.remove(assets_.at(row.asset.code).row);
        assets_.erase(row.asset.code);
    }
}

SearchResult SortedOffers::find_assets(const SearchQuestion& question,
                                       const FacetNumbers& numbers) {
    return searches_.find(question, numbers, [this] {
        KeptSearches::Rows rows;
        rows.reserve(assets_.size());
        for (const auto& asset : assets_) {
            rows.push_back(&asset.second.row);
        }
        return rows;
    });
}

void SortedOffers::expire(TimeMs now) {
    while (!by_end_.empty() && by_end_.begin()->first.first <= now.value) {
        remove(*by_end_.begin()->second);
    }
}

}  // namespace sanquan::node
