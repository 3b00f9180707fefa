// The offers that one audience sees, grouped and sorted as they change, so that a page need not visit them all. Pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "ledger/base/amount.h"
#include "ledger/model/provision.h"
#include "node/index/kept_searches.h"
#include "node/reports/public_listing.h"

namespace sanquan::node {

struct ShopRow {
    std::string sector;
    std::uint64_t created_ms = 0;
    std::uint64_t valid_until_ms = 0;
    reports::Publicity publicity;
    Amount price;           // of the licence, or else of its calls or of one download
    std::string currency;   // empty if all of these are free
    std::string frequency;  // a subscription's period or "irregular"; otherwise "once" or "calls"
    bool is_trial = false;
    std::optional<ProvisionWay> way = {};  // none for a listing
    FacetRow asset = {};                   // of a listing
};

using ShopEntry = std::pair<const std::string, ShopRow>;  // by a listing's id or a dataset's code

enum class ShopOrder : std::uint8_t { kNewest, kRelevance, kCheapest, kDearest };

// An offer's score, time and id; the greatest comes first.
using ShopPlaceView = std::tuple<Amount, std::uint64_t, std::string_view>;

// 0 unless the order is by price.
Amount price_score(ShopOrder order, Amount price);

// Both ends belong to it.
struct PriceRange {
    std::optional<Amount> min;
    std::optional<Amount> max;

    [[nodiscard]] bool is_limited() const { return min || max; }
    [[nodiscard]] bool contains(Amount price) const {
        return price >= min.value_or(price) && price <= max.value_or(price);
    }
};

class SortedOffers {
  public:
    struct Earlier {
        using is_transparent = void;
        ShopOrder order;

        [[nodiscard]] ShopPlaceView place(const ShopEntry* offer) const;
        static ShopPlaceView place(const ShopPlaceView& given) { return given; }
        bool operator()(const auto& a, const auto& b) const { return place(a) > place(b); }
    };
    using Sequence = std::set<const ShopEntry*, Earlier>;
    struct Group {
        // The same offers as the newest, the cheapest and the dearest. None is empty.
        std::map<ShopOrder, Sequence> sequences;
        // How many offers have each price, ascending.
        std::vector<std::pair<Amount, std::size_t>> prices;

        [[nodiscard]] const Sequence& at(ShopOrder order) const { return sequences.at(order); }
        [[nodiscard]] std::size_t count(const PriceRange& range) const;
        // Gives `keep` the offers in `range` that follow `before` in one of the three orders, each once, but perhaps unsorted.
        // It may leave out those whose places `is_wanted` refuses, which must refuse all later places too.
        void visit(ShopOrder order, const PriceRange& range,
                   const std::optional<ShopPlaceView>& before,
                   const std::function<bool(const ShopPlaceView&)>& is_wanted,
                   const std::function<void(const ShopPlaceView&, const ShopRow&)>& keep) const;
    };
    // What a group's offers share: way, sector, frequency, currency, being free and being a trial.
    using Traits =
        std::tuple<std::optional<ProvisionWay>, std::string, std::string, std::string, bool, bool>;

    explicit SortedOffers(bool only_public, bool has_form = false)
        : only_public_(only_public), has_form_(has_form) {}

    // The offer must neither move nor change until it is removed.
    void add(const ShopEntry& offer);
    void remove(const ShopEntry& offer);
    // Removes what the audience no longer sees at this time.
    void expire(TimeMs now);

    [[nodiscard]] const std::map<Traits, Group>& groups() const { return groups_; }
    // A search without words among the assets that have a listing. `numbers` has made their rows.
    SearchResult find_assets(const SearchQuestion& question, const FacetNumbers& numbers);

  private:
    struct ListedAsset {
        FacetRow row;
        std::size_t listings = 0;
    };

    [[nodiscard]] std::uint64_t shown_until(const ShopRow& row) const;

    bool only_public_;
    bool has_form_;
    std::map<Traits, Group> groups_;
    std::map<FacetRow::PackedCode, ListedAsset> assets_;
    KeptSearches searches_;
    std::map<std::pair<std::uint64_t, std::string_view>, const ShopEntry*> by_end_;
};

}  // namespace sanquan::node
