// Goal: the sorted offers are exactly those that their audience may see, while offers come, go and expire.
// Method: a seeded game compares them with a scan after each step.
#include "node/index/sorted_offers.h"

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
    row.asset_cursor = std::to_string(draw() % 9);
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

TEST_CASE("sorted offers follow changes and the time") {
    const bool only_public = GENERATE(false, true);
    const bool has_form = GENERATE(false, true);
    std::mt19937 draw(1);
    std::map<std::string, ShopRow> rows;
    SortedOffers offers(only_public, has_form);
    for (TimeMs now{1}; now.value < 300; ++now.value) {
        const auto [changed, is_new] = rows.try_emplace(std::to_string(draw() % 30));
        if (!is_new) {
            offers.remove(*changed);
        }
        changed->second = drawn_shop_row(draw, now);
        offers.add(*changed);
        offers.expire(now);

        std::multiset<std::string> ids;
        std::map<std::string, std::size_t> assets;
        for (const auto& [id, row] : rows) {
            if (now.value < row.valid_until_ms &&
                (!only_public || row.publicity.is_public(has_form, now))) {
                ids.insert(id);
                ++assets[row.asset_cursor];
            }
        }
        REQUIRE(offers.assets() == assets);
        for (const auto order : {ShopOrder::kNewest, ShopOrder::kCheapest, ShopOrder::kDearest}) {
            REQUIRE(sorted_offer_ids(offers, order) == ids);
        }
    }
}

}  // namespace
}  // namespace sanquan::node
