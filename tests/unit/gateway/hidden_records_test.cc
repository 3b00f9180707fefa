// Goal: no page and no cursor tells anything of the records that its reader may not see, now or at an earlier height.
// Method: two ledgers differ only in thousands of hidden records. Every page must be the same on both.
#include <boost/json/serialize.hpp>

#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_policy.pb.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/policy_keys.h"
#include "node/gateway/access/own_grants.h"
#include "tests/unit/gateway/kept_ledger.h"

namespace sanquan::node {
namespace {

// More than one request reads of readable records.
constexpr std::uint64_t kRunOfHidden = 5'200;

std::string numbered_asset(std::uint64_t serial) {
    return format(AssetCode{"530000", "S01", serial});
}

std::string numbered_id(const std::string& letters, std::uint64_t number) {
    const std::string digits = std::to_string(number);
    return letters + "-" + std::string(24 - digits.size(), '0') + digits;
}

// One record of each kind. If `is_readable`, the asset is open and the rest is X-US's business.
void add_business(std::uint64_t number, bool is_readable, StateWrites& writes) {
    const std::string code = numbered_asset(number);
    const std::string party = is_readable ? "X-US" : "X-PC2";
    wire::AssetRecord asset;
    asset.set_access(is_readable ? wire::PUBLIC : wire::NON_PUBLIC);
    asset.add_owners()->set_organisation("X-OW");
    writes[keys::asset(code)] = encode(asset);
    writes[keys::right(code, party)] = encode(wire::HolderRecord());
    wire::ListingRecord listing;
    listing.set_id(numbered_id("L", number));
    listing.mutable_terms()->set_asset(code);
    writes[keys::listing(listing.id())] = encode(listing);
    wire::OrderRecord order;
    order.set_id(numbered_id("O", number));
    order.set_asset(code);
    order.set_buyer(party);
    writes[keys::order(order.id())] = encode(order);
    wire::DraftRecord draft;
    draft.set_submitter(party);
    draft.set_status(wire::DRAFT_OPEN);
    writes[keys::draft(numbered_id("D", number))] = encode(draft);
    wire::StatementRecord statement;
    statement.set_id(numbered_id("ST", number));
    statement.set_signer(party);
    statement.mutable_terms()->set_form("valuation");
    writes[keys::statement(statement.id())] = encode(statement);
}

std::vector<std::string> pages_of(RoutedLedger& api, const std::string& who,
                                  const std::string& target) {
    std::vector<std::string> pages;
    std::string cursor;
    do {
        const auto page = api.get(who, target + cursor);
        pages.push_back(boost::json::serialize(page));
        REQUIRE(pages.size() < 10);
        const auto* next = page.if_contains("next_cursor");
        cursor = next == nullptr ? "" : "&cursor=" + std::string(next->as_string());
    } while (!cursor.empty());
    return pages;
}

TEST_CASE("pages are the same with and without hidden records", "[gateway][listing]") {
    RoutedLedger bare;
    RoutedLedger crowded;
    StateWrites writes;
    for (const std::uint64_t number : {std::uint64_t{2}, std::uint64_t{4}, kRunOfHidden + 5}) {
        add_business(number, /*is_readable=*/true, writes);
    }
    bare.ledger().commit(writes);
    for (std::uint64_t number = 1; number < kRunOfHidden + 10; ++number) {
        if (!writes.contains(keys::asset(numbered_asset(number)))) {
            add_business(number, /*is_readable=*/false, writes);
        }
    }
    crowded.ledger().commit(writes);
    bare.ledger().commit({});
    crowded.ledger().commit({});

    const std::vector<std::pair<std::string, std::string>> lists = {
        {"X-US", "/v1/records?key=right/&"},
        {"X-US", "/v1/records?key=order/&"},
        {"X-US", "/v1/market/orders?"},
        {"X-US", "/v1/drafts?"},
        {"X-US", "/v1/statements?"},
        {"X-US", "/v1/catalogue?"},
        {"", "/v1/records?key=asset/&"},
        {"", "/v1/assets?"},
        {"", "/v1/assets?at=1&"},
        {"", "/v1/market/listings?"},
        {"", "/v1/market/listings?at=1&"},
        {"", "/v1/catalogue/entries?"}};
    for (const auto& [who, list] : lists) {
        for (const std::size_t limit : {2U, 3U}) {
            const std::string target = list + "limit=" + std::to_string(limit);
            CAPTURE(who, target);
            const auto expected = pages_of(bare, who, target);
            CHECK(expected.size() == 2);
            CHECK(pages_of(crowded, who, target) == expected);
        }
    }
    CHECK_FALSE(crowded.get("X-IA", "/v1/assets?owner=X-NOBODY").contains("next_cursor"));
    // A filter without an index still ends its page early, for a reader of all those records.
    const auto filtered = crowded.get("X-IA", "/v1/assets?owner=");
    CHECK(filtered.at("next_cursor").as_string() == numbered_asset(5'000));
}

// X-US holds `own` grants of asset 1, and each is followed by `others` grants to somebody else.
StateWrites grants_among_others(std::uint64_t own, std::uint64_t others) {
    constexpr int kGrantsPerIndexPage = 64;
    const std::string code = numbered_asset(1);
    StateWrites writes;
    add_business(1, /*is_readable=*/true, writes);
    wire::GrantIndexRecord head;
    for (std::uint64_t i = 0; i < own * (others + 1); ++i) {
        if (head.grants_size() == kGrantsPerIndexPage) {
            head.set_full_pages(head.full_pages() + 1);
            writes[keys::grants(code, head.full_pages())] = encode(head);
            head.clear_grants();
        }
        const std::uint64_t place = i % (others + 1);
        wire::GrantRecord grant;
        grant.set_asset(code);
        grant.set_right(wire::USAGE);
        grant.set_holder(place == 0 ? "X-US" : "X-PC2");
        head.add_grants(numbered_id("G", i / (others + 1) * 100 + place));
        writes[keys::grant(*head.grants().rbegin())] = encode(grant);
    }
    writes[keys::grants(code)] = encode(head);
    return writes;
}

TEST_CASE("a holder's pages of grants do not count other holders", "[gateway][listing]") {
    RoutedLedger bare;
    RoutedLedger crowded;
    bare.ledger().commit(grants_among_others(OwnGrants::kPageMax + 1, 0));
    crowded.ledger().commit(grants_among_others(OwnGrants::kPageMax + 1, 5));
    for (const char* filter : {"", "&holder=X-US", "&at=1"}) {
        const std::string target = "/v1/rights?asset=" + numbered_asset(1) + filter;
        CAPTURE(target);
        const auto expected = pages_of(bare, "X-US", target);
        CHECK(expected.size() == 2);
        CHECK((pages_of(crowded, "X-US", target) == expected));
        CHECK(crowded.get("X-US", target).at("grants").as_array().size() == OwnGrants::kPageMax);
        for (const std::string& guess :
             {std::string("&cursor=20"), "&cursor=" + numbered_id("G", 1)}) {
            CHECK(crowded.ask("X-US", target + guess).status == 400);
        }
    }
}

TEST_CASE("a list of the past leaves out what was closed then or is closed now",
          "[gateway][listing]") {
    RoutedLedger api;
    for (const std::uint64_t open : {1U, 2U}) {
        StateWrites writes;
        add_business(1, open == 1, writes);
        add_business(2, open == 2, writes);
        api.ledger().commit(writes);
    }
    for (const auto& [path, name] :
         {std::pair("/v1/assets", "assets"), std::pair("/v1/market/listings", "listings")}) {
        CAPTURE(path);
        CHECK(api.get("", path + std::string("?at=1")).at(name).as_array().empty());
        CHECK(api.get("", path + std::string("?at=2")).at(name).as_array().size() == 1);
        CHECK(api.get("X-US", path + std::string("?at=1")).at(name).as_array().size() == 2);
    }
}

}  // namespace
}  // namespace sanquan::node
