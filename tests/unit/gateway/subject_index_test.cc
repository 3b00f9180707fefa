// The index of subjects gives a whole list or none. The tests write open orders straight into a ledger, and read their seller's list.
#include "node/index/subject_index.h"

#include <filesystem>
#include <string>

#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/views/market/asset_listings.h"
#include "tests/support/catch.h"
#include "tests/unit/gateway/kept_ledger.h"

namespace sanquan::node {
namespace {

namespace lists = reports::subjects;

constexpr std::chrono::hours kAmpleTime{1};

StateWrites numbered_orders(int first, int end, wire::OrderStatus status = wire::FUNDED) {
    wire::OrderRecord order;
    order.set_seller("seller");
    order.set_status(status);
    StateWrites writes;
    for (int number = first; number < end; ++number) {
        writes[keys::order(std::to_string(number))] = order.SerializeAsString();
    }
    return writes;
}

std::size_t sellers_subjects(const Result<SubjectIndex::Level>& level,
                             lists::TimeRange range = {}) {
    REQUIRE(level.has_value());
    std::size_t count = 0;
    REQUIRE(lists::visit_current(level->read, lists::list(lists::ListKind::kParty, "seller"), range,
                                 [&](ByteView, ByteView) { ++count; })
                .has_value());
    return count;
}

struct FailingJournal final : journal::Journal {
    Code code = Code::kTimeout;
    mutable int walks = 0;

    Status walk(const journal::Filter& /*filter*/,
                const journal::Visitor& /*visit*/) const override {
        ++walks;
        return fail(code);
    }
};

}  // namespace

TEST_CASE("an asset's listings are found without the journal", "[gateway][subjects]") {
    wire::AssetRecord asset;
    asset.set_stage(wire::PROCESSED);
    StateWrites writes{{keys::asset("A"), asset.SerializeAsString()}};
    for (std::uint64_t number = 1; number <= 3; ++number) {
        wire::ListingRecord listing;
        listing.set_id("L" + std::to_string(number));
        listing.set_created_ms(number);
        listing.mutable_terms()->set_asset(number == 2 ? "B" : "A");
        writes[keys::listing(listing.id())] = listing.SerializeAsString();
    }
    KeptLedger ledger;
    ledger.commit(writes);
    SubjectIndex index(ledger, {});
    REQUIRE(index.open(kAmpleTime).has_value());
    FailingJournal rows;
    AssetListings listings(ledger, rows, index);
    rows.code = Code::kCorrupt;
    CHECK(!listings.of(ledger.state(), "A").has_value());
    for (const Code code : {Code::kHistoryPruned, Code::kTimeout, Code::kTimeout}) {
        rows.code = code;
        const auto found = listings.of(ledger.state(), "A").value();
        REQUIRE(found.size() == 2);
        CHECK(found.front().id() == "L3");
    }
    // It waits for the rebuilding only once.
    CHECK(rows.walks == 3);
}

TEST_CASE("a half-built index of subjects refuses, and goes on after a restart",
          "[gateway][subjects]") {
    const std::filesystem::path folder = "subject-index-test";
    std::filesystem::remove_all(folder);
    KeptLedger ledger;
    ledger.commit(numbered_orders(0, 3'000));
    const auto early = SubjectIndex(ledger, folder).open({});
    REQUIRE(!early.has_value());
    CHECK(early.error().code == Code::kTimeout);

    ledger.commit(numbered_orders(0, 10, wire::SETTLED));
    ledger.commit(numbered_orders(10'000, 10'003));
    CHECK(sellers_subjects(SubjectIndex(ledger, folder).open({})) == 2'993);

    KeptLedger restored;
    restored.commit(numbered_orders(0, 5));
    CHECK(sellers_subjects(SubjectIndex(restored, folder).open(kAmpleTime)) == 5);
    std::filesystem::remove_all(folder);
}

TEST_CASE("a reader keeps its subjects while later blocks close them", "[gateway][subjects]") {
    KeptLedger ledger;
    SubjectIndex index(ledger, {});
    ledger.commit(numbered_orders(0, 300));
    const auto before = index.open(kAmpleTime);
    ledger.commit(numbered_orders(0, 200, wire::SETTLED));
    ledger.commit({{keys::order("299"), std::nullopt}});
    CHECK(sellers_subjects(index.open(kAmpleTime)) == 99);
    CHECK(sellers_subjects(before) == 300);
}

TEST_CASE("a list of subjects skips the deadlines outside the question", "[gateway][subjects]") {
    StateWrites writes = numbered_orders(0, 1);
    wire::MandateRecord mandate;
    mandate.set_grantor("seller");
    for (std::uint64_t end_ms = 1; end_ms <= 1'000; ++end_ms) {
        mandate.mutable_terms()->set_valid_until_ms(end_ms);
        writes[keys::mandate(std::to_string(end_ms))] = mandate.SerializeAsString();
    }
    KeptLedger ledger;
    ledger.commit(writes);
    SubjectIndex index(ledger, {});
    auto level = index.open(kAmpleTime).value();
    int reads = 0;
    level.read = [&reads, read = level.read](const auto&... range) {
        ++reads;
        return read(range...);
    };
    CHECK(sellers_subjects(level, {500, 509}) == 11);
    CHECK(reads == 3);
}

}  // namespace sanquan::node
