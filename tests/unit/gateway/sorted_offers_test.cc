// Goal: the sorted offers are exactly those that their audience may see, while offers come, go and expire.
// Method: a seeded game compares them with a scan after each step.
#include "node/index/sorted_offers.h"

#include <algorithm>
#include <random>

#include "tests/support/catch.h"

namespace sanquan::node {
namespace {

ShopRow drawn_shop_row(std::mt19937& draw, TimeMs now) {
    ShopRow row;
    row.sector = std::to_string(draw() % 3);
    row.created_ms = draw() % 5;
    row.valid_until_ms = now.value + (draw() % 60);
    row.publicity.is_asset_public = draw() % 4 != 0;
    row.publicity.shown_until_ms = draw() % 4 == 0 ? 0 : now.value + (draw() % 60);
    row.price = Amount(draw() % 4);
    return row;
}

std::multiset<std::string> sorted_offer_ids(const SortedOffers& offers, ShopOrder order) {
    std::multiset<std::string> ids;
    for (const auto& group : offers.groups()) {
        REQUIRE(!group.second.at(order).empty());
        for (const ShopEntry* offer : group.second.at(order)) {
            ids.insert(offer->first);
        }
    }
    return ids;
}

CatalogueEntry shop_test_entry(std::size_t number) {
    CatalogueEntry entry;
    entry.code.assign(kAssetCodeBytes, static_cast<char>('A' + number));
    return entry;
}

void check_drawn_price_range(std::mt19937& draw, const SortedOffers::Group& group,
                             ShopOrder order) {
    const auto bound = [&] {
        return draw() % 3 == 0 ? std::nullopt : std::optional(Amount(draw() % 5));
    };
    const PriceRange range{bound(), bound()};
    const ShopPlaceView before(price_score(order, Amount(draw() % 5)), draw() % 6, "2");
    std::size_t count = 0;
    std::multiset<ShopPlaceView> scanned;
    for (const ShopEntry* offer : group.at(order)) {
        if (range.contains(offer->second.price)) {
            ++count;
            scanned.insert(SortedOffers::Earlier{order}.place(offer));
        }
    }
    scanned.erase(scanned.lower_bound(before), scanned.end());
    std::multiset<ShopPlaceView> visited;
    group.visit(
        order, range, before, [](const ShopPlaceView&) { return true; },
        [&](const ShopPlaceView& place, const ShopRow&) { visited.insert(place); });
    REQUIRE(group.count(range) == count);
    REQUIRE((visited == scanned));
}

TEST_CASE("kept searches answer as new ones do while assets change") {
    std::mt19937 draw(1);
    FacetNumbers numbers;
    KeptSearches kept;
    std::map<std::string, FacetRow> rows;
    int scans = 0;
    const auto all = [&] {
        KeptSearches::Rows found;
        found.reserve(rows.size());
        for (const auto& row : rows) {
            found.push_back(&row.second);
        }
        return found;
    };
    for (int step = 0; step < 400; ++step) {
        CatalogueEntry entry = shop_test_entry(draw() % 20);
        entry.asset.set_access(draw() % 2 == 0 ? wire::PUBLIC : wire::NON_PUBLIC);
        entry.current.set_gone(draw() % 3 == 0);
        entry.registration.mutable_dataset()->set_publisher(std::to_string(draw() % 9));
        if (rows.contains(entry.code)) {
            kept.remove(rows.at(entry.code));
        }
        kept.add(rows[entry.code] = numbers.make_row(entry));

        SearchQuestion question;
        question.filters.emplace_back("publisher", std::to_string(draw() % 9));
        question.sees_closed = draw() % 2 == 0;
        question.wants_counts = draw() % 2 == 0;
        question.limit = 2;
        const SearchResult fresh = KeptSearches().find(question, numbers, all);
        const SearchResult found = kept.find(question, numbers, [&] {
            ++scans;
            return all();
        });
        REQUIRE(found.codes == fresh.codes);
        REQUIRE(found.next_cursor == fresh.next_cursor);
        REQUIRE(found.total == fresh.total);
        REQUIRE((found.counts == fresh.counts));
    }
    REQUIRE(scans < 200);
}

TEST_CASE("sorted offers follow changes and the time") {
    const bool only_public = GENERATE(false, true);
    const bool has_form = GENERATE(false, true);
    std::mt19937 draw(1);
    std::map<std::string, ShopRow> rows;
    FacetNumbers numbers;
    SortedOffers offers(only_public, has_form);
    for (TimeMs now{1}; now.value < 300; ++now.value) {
        const auto [changed, is_new] = rows.try_emplace(std::to_string(draw() % 30));
        if (!is_new) {
            offers.remove(*changed);
        }
        changed->second = drawn_shop_row(draw, now);
        changed->second.asset = numbers.make_row(shop_test_entry(draw() % 9));
        offers.add(*changed);
        offers.expire(now);

        std::multiset<std::string> ids;
        std::set<std::string> assets;
        for (const auto& [id, row] : rows) {
            if (now.value < row.valid_until_ms &&
                (!only_public || row.publicity.is_public(has_form, now))) {
                ids.insert(id);
                assets.emplace(row.asset.asset());
            }
        }
        SearchQuestion question;
        question.sees_closed = true;
        question.limit = 9;
        REQUIRE(std::ranges::equal(offers.find_assets(question, numbers).codes, assets));
        for (const auto order : {ShopOrder::kNewest, ShopOrder::kCheapest, ShopOrder::kDearest}) {
            REQUIRE(sorted_offer_ids(offers, order) == ids);
            for (const auto& group : offers.groups()) {
                check_drawn_price_range(draw, group.second, order);
            }
        }
    }
}

}  // namespace
}  // namespace sanquan::node
