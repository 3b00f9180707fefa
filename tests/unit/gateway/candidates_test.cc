// Goal: a page that starts from the index holds exactly what a look at every record finds.
// Method: seeded records are written and changed. Lists are compared with single reads, and with ?at=, which scans.
#include <random>

#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/state_keys.h"
#include "tests/unit/gateway/kept_ledger.h"

namespace sanquan::node {
namespace {

constexpr std::uint64_t kSeededAssets = 12;
constexpr std::uint64_t kSeededTrades = 90;

std::string seeded_asset(std::uint64_t number) {
    number %= kSeededAssets;
    return format(AssetCode{"530000", number % 3 == 0 ? "S02" : "S01", number + 1});
}

std::string seeded_id(const std::string& letter, std::uint64_t number) {
    return letter + "-" + std::string(21, '0') + std::to_string(100 + number);
}

StateWrites seeded_market(unsigned seed) {
    std::mt19937 random(seed);
    const auto anyone = [&] {
        const std::vector<std::string> readers{"X-US", "X-OW", "X-PC2"};
        const std::size_t drawn = random() % 12;
        return drawn < readers.size() ? readers[drawn] : "X-STRANGER";
    };
    StateWrites writes;
    for (std::uint64_t number = 0; number < kSeededAssets; ++number) {
        wire::AssetRecord asset;
        asset.set_access(random() % 2 == 0 ? wire::PUBLIC : wire::NON_PUBLIC);
        asset.add_owners()->set_organisation(number == seed ? "X-OW" : anyone());
        asset.set_responsible_officer(anyone());
        asset.set_content(random() % 2 == 0 ? "a" : "b");
        writes[keys::asset(seeded_asset(number))] = encode(asset);
    }
    for (std::uint64_t number = 0; number < kSeededTrades; ++number) {
        wire::ListingRecord listing;
        listing.set_id(seeded_id("L", number));
        listing.mutable_terms()->set_asset(seeded_asset(number));
        listing.set_sector(std::string(sector_of(seeded_asset(number))));
        listing.set_status(random() % 2 == 0 ? wire::DELISTED : wire::LISTING_REVOKED);
        writes[keys::listing(listing.id())] = encode(listing);
        wire::NegotiationRecord talks;
        talks.set_listing(listing.id());
        talks.set_consumer(anyone());
        talks.set_provider(anyone());
        writes[keys::negotiation(seeded_id("N", number))] = encode(talks);
        wire::OrderRecord order;
        order.set_id(seeded_id("O", number));
        order.set_asset(seeded_asset(number));
        order.set_buyer(anyone());
        order.set_seller(anyone());
        order.set_exchange(anyone());
        order.add_paid()->set_organisation(anyone());
        order.set_status(random() % 3 == 0 ? wire::FUNDED : wire::SETTLED);
        writes[keys::order(order.id())] = encode(order);
    }
    return writes;
}

// The field `id` of all items, in short pages.
std::vector<std::string> paged_ids(RoutedLedger& api, const std::string& who,
                                   const std::string& target, const char* name, const char* id) {
    std::vector<std::string> ids;
    const std::string first_page = target + "&limit=17";
    for (std::string cursor;;) {
        const auto page = api.get(who, first_page + cursor);
        for (const auto& item : page.at(name).as_array()) {
            ids.emplace_back(item.at(id).as_string());
        }
        if (!page.contains("next_cursor")) {
            return ids;
        }
        cursor = "&cursor=" + std::string(page.at("next_cursor").as_string());
    }
}

void check_own_trades(RoutedLedger& api, const std::string& who, const StateWrites& writes) {
    std::map<std::string, std::vector<std::string>> records;
    std::map<std::string, std::vector<std::string>> orders;
    for (const auto& [key, value] : writes) {
        const std::string table = key.substr(0, key.find('/') + 1);
        if (table == "listing/" || api.ask(who, "/v1/records?key=" + key).status != 200) {
            continue;
        }
        records[table].push_back(key);
        if (wire::OrderRecord order; table == "order/" && order.ParseFromString(*value)) {
            const std::string status = "status=" + wire::OrderStatus_Name(order.status());
            orders[status].push_back(order.id());
            orders[status + "&asset=" + order.asset()].push_back(order.id());
        }
    }
    REQUIRE(records.size() == 3);
    for (const auto& [table, expected] : records) {
        CHECK(paged_ids(api, who, "/v1/records?key=" + table, "records", "key") == expected);
    }
    for (const auto& [filter, expected] : orders) {
        CHECK(paged_ids(api, who, "/v1/market/orders?" + filter, "orders", "id") == expected);
    }
}

TEST_CASE("a reader's lists hold every trade that it may read", "[gateway][listing]") {
    RoutedLedger api;
    for (const unsigned seed : {1U, 2U}) {
        const StateWrites writes = seeded_market(seed);
        api.ledger().commit(writes);
        for (const char* who : {"X-US", "X-OW", "X-PC2", "X-SA1", "X-IA"}) {
            CAPTURE(seed, who);
            check_own_trades(api, who, writes);
        }
    }
}

TEST_CASE("filters find the same with the index as with a scan", "[gateway][listing]") {
    RoutedLedger api;
    for (const unsigned seed : {1U, 2U}) {
        api.ledger().commit(seeded_market(seed));
        const auto compare = [&](const std::string& target, const char* name, const char* id) {
            CAPTURE(seed, target);
            CHECK_FALSE(paged_ids(api, "X-US", target, name, id).empty());
            for (const char* who : {"", "X-US"}) {
                CHECK(paged_ids(api, who, target, name, id) ==
                      paged_ids(api, who, target + "&at=" + std::to_string(seed), name, id));
            }
        };
        for (const char* filter : {"owner=X-OW", "sector=S02", "region=530000&content=61"}) {
            compare(std::string("/v1/assets?") + filter, "assets", "code");
        }
        compare("/v1/market/listings?sector=S02&status=DELISTED", "listings", "id");
        compare("/v1/market/listings?asset=" + seeded_asset(1), "listings", "id");
    }
}

}  // namespace
}  // namespace sanquan::node
