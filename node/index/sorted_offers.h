// The offers that one audience sees, grouped and sorted as they change, so that a page need not visit them all. Pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include "ledger/base/amount.h"
#include "ledger/model/provision.h"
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
    std::string asset_cursor = {};         // of a listing's asset, in a search without words
};

using ShopEntry = std::pair<const std::string, ShopRow>;  // by a listing's id or a dataset's code

enum class ShopOrder : std::uint8_t { kNewest, kRelevance, kCheapest, kDearest };

// An offer's score, time and id; the greatest comes first.
using ShopPlaceView = std::tuple<Amount, std::uint64_t, std::string_view>;

// 0 unless the order is by price.
Amount price_score(ShopOrder order, const ShopRow& row);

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
    // The same offers as the newest, the cheapest and the dearest. None is empty.
    using Group = std::map<ShopOrder, Sequence>;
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
    // The number of listings, by ShopRow::asset_cursor.
    [[nodiscard]] const std::map<std::string, std::size_t>& assets() const { return assets_; }

  private:
    [[nodiscard]] std::uint64_t shown_until(const ShopRow& row) const;

    bool only_public_;
    bool has_form_;
    std::map<Traits, Group> groups_;
    std::map<std::string, std::size_t> assets_;
    std::map<std::pair<std::uint64_t, std::string_view>, const ShopEntry*> by_end_;
};

}  // namespace sanquan::node
