// Goal: a sealed order ends with the file or the money. Method: real sealed copies from a scripted seller.
#include <optional>

#include "client/support/write_file.h"
#include "tests/support/catch.h"
#include "tests/unit/trade/buying.h"

namespace sanquan::trade {
namespace {

struct SealedBuying : Buying {
    const AesKey key = testing::repeated_key('k');
    std::optional<AesKey> released = key;

    SealedBuying() {
        options.sealed = true;
        seller.bytes = testing::seal_whole(key, data).bytes;
        ledger.after = [this](const wire::Operation& done) {
            if (done.has_confirm_copy() && released) {
                CHECK(stored("rain.O-1.sealed").ends_with(seller.bytes));
                ledger.order().seal.set_key(released->bytes());
                ledger.order().record.set_status(wire::DELIVERED);
                ledger.order().record.set_delivered(ledger.content);
                ledger.loses_next_receipt = stops_after_confirming;
            }
        };
    }

    bool stops_after_confirming = false;
};

TEST_CASE_METHOD(SealedBuying, "sealed order: the right copy is opened and paid") {
    CHECK(buy() == "OK");
    CHECK(user.heard == "sealed_terms order? ordered copy_confirmed");
    CHECK(ledger.done == "place_order confirm_copy accept_delivery settle_order");
    CHECK(has_file());
    CHECK(files() == "rain rain.voucher");
}

TEST_CASE_METHOD(SealedBuying, "sealed order: a seller that cheats is not paid") {
    SECTION("a wrong byte") {
        seller.bytes[20'000] ^= 1;
        CHECK(buy() == "CHEAT_PROVEN");
        CHECK(user.heard.ends_with("bad_chunk_1"));
    }
    SECTION("a wrong key") {
        released = testing::repeated_key('x');
        CHECK(buy() == "CHEAT_PROVEN");
    }
    SECTION("no key") {
        released.reset();
        CHECK(buy() == "ORDER_REFUNDED");
        CHECK(ledger.done == "place_order confirm_copy cancel_order");
    }
    CHECK(report.order.status() == wire::REFUNDED);
    CHECK(files().empty());
}

TEST_CASE_METHOD(SealedBuying, "sealed order: a whole copy is not downloaded twice") {
    ledger.refusals["confirm_copy"] = Code::kSubjectFrozen;
    REQUIRE(buy() == "SUBJECT_FROZEN");
    ledger.refusals.clear();
    CHECK(buy() == "OK");
    CHECK(seller.starts.back() == seller.bytes.size() - 1);
}

TEST_CASE_METHOD(SealedBuying, "sealed order: damage on the buyer's disk gives no proof") {
    stops_after_confirming = true;
    REQUIRE(buy() == "TIMEOUT");
    Bytes copy = stored("rain.O-1.sealed");
    copy.back() ^= 1;
    REQUIRE(replace_file(folder.path / "rain.O-1.sealed", copy));
    seller.is_down = true;
    CHECK(buy() == "COPY_LOST");
    CHECK(ledger.done.empty());
    seller.is_down = false;
    CHECK(buy() == "OK");
    CHECK(has_file());
}

TEST_CASE_METHOD(SealedBuying,
                 "sealed order: a proof ends a complaint, but comes too late after settlement") {
    seller.bytes[0] ^= 1;
    stops_after_confirming = true;
    REQUIRE(buy() == "TIMEOUT");
    SECTION("complained") {
        ledger.order().record.set_status(wire::COMPLAINED);
        CHECK(buy() == "CHEAT_PROVEN");
    }
    SECTION("settled") {
        ledger.order().record.set_status(wire::SETTLED);
        CHECK(buy() == "WRONG_CONTENT");
        CHECK(ledger.done.empty());
    }
}

}  // namespace

}  // namespace sanquan::trade
