// Goal: a fetch spends a use only if it must, and only once. Method: scripted answers about access.
#include <boost/json/parse.hpp>
#include <string>
#include <vector>

#include "tests/support/catch.h"
#include "tests/unit/trade/buying.h"

namespace sanquan::trade {
namespace {

struct Fetching : Buying {
    FetchOptions wanted;
    FetchReport fetched;
    std::vector<wire::RecordUse> uses;

    Fetching() {
        wanted.out = options.out;
        wanted.what = "A";
        access("asset=A", "ACCESS_NOT_OPEN", "");
        access("grant=G-1", "ACCESS_USE_NEEDED", "G-1");
        access("grant=G-2", "GRANT_EXPIRED", "G-2");
        answer("/v1/rights?asset=A&holder=X-BUYER", R"({"grants": [
            {"id": "G-1", "grant": {"right": "USAGE"}}, {"id": "G-2", "grant": {"right": "USAGE"}}]})");
        answer("/v1/records?key=grant/G-1", R"({"records": [{"record": {"constraints": [
            {"left_operand": "payAmount", "operator": "gt", "right_operand": ["4"], "unit": "CNY"},
            {"left_operand": "purpose", "operator": "eq", "right_operand": ["research"]}]}}]})");
        ledger.after = [this](const wire::Operation& done) {
            if (done.has_record_use()) {
                uses.push_back(done.record_use());
                access("grant=G-1&use=" + uses.back().reference(), "OK", "G-1");
            }
        };
    }

    void answer(const std::string& target, const char* json) {
        ledger.answers[target] = boost::json::parse(json).as_object();
    }

    void access(const std::string& question, const char* code, const char* grant,
                const char* order = "") {
        ledger.answers["/v1/access?" + question] = {
            {"code", code}, {"grant", grant},       {"order", order},
            {"asset", "A"}, {"seller", "X-SELLER"}, {"fingerprint", to_hex(ledger.content)}};
    }

    std::string get() {
        fetched = fetch(buyer, wanted, user);
        return code_of(fetched.outcome);
    }
};

TEST_CASE_METHOD(Fetching, "fetch: it prefers a way that spends no use") {
    SECTION("the open channel") { access("asset=A", "OK", ""); }
    SECTION("another licence") { access("grant=G-2", "OK", "G-2"); }
    CHECK(get() == "OK");
    CHECK(has_file());
    CHECK(uses.empty());
}

TEST_CASE_METHOD(Fetching, "fetch: one download spends one use, however often it is run") {
    SECTION("the file is there") { CHECK(get() == "OK"); }
    SECTION("the receipt was lost") {
        ledger.loses_next_receipt = true;
        CHECK(get() == "TIMEOUT");
    }
    SECTION("the line was cut") {
        seller.bytes_left = 100;
        CHECK(get() == "SELLER_UNREACHABLE");
        CHECK(user.buy_obstacle == BuyObstacle::kUseKept);
        seller.bytes_left = SIZE_MAX;
    }
    CHECK(get() == "OK");
    CHECK(files() == "rain");
    REQUIRE(uses.size() == 1);
    CHECK(uses[0].paid().amount() == fen(5).amount());
    CHECK(uses[0].purpose() == "research");
}

TEST_CASE_METHOD(Fetching, "fetch: no use is spent in vain or unasked") {
    SECTION("too dear") {
        wanted.max_price = {Amount(4), "CNY"};
        CHECK(get() == "PRICE_ABOVE_LIMIT");
    }
    SECTION("the seller is down") {
        seller.is_down = true;
        CHECK(get() == "SELLER_UNREACHABLE");
    }
    SECTION("the user declines") {
        user.agrees = [] { return false; };
        CHECK(get() == "NOT_CONFIRMED");
    }
    CHECK(uses.empty());
    CHECK(files().empty());
}

TEST_CASE_METHOD(Fetching, "fetch: it suggests a licence only if one would help") {
    access("grant=G-1", "GRANT_REVOKED", "G-1");
    answer("/v1/rights?asset=A", R"({"state": "SUBJECT_FROZEN"})");
    CHECK(get() == "SUBJECT_FROZEN");
    answer("/v1/rights?asset=A", R"({"state": "OK", "owners": [{"organisation": "X-BUYER"}]})");
    CHECK(get() == "OWNER_HAS_NO_DOWNLOAD");
    CHECK_FALSE(user.buy_obstacle);
    answer("/v1/rights?asset=A", R"({"state": "OK"})");
    CHECK(get() == "GRANT_REVOKED");
    CHECK(user.buy_obstacle == BuyObstacle::kNoLicence);
}

TEST_CASE_METHOD(
    Fetching,
    "fetch: under an open order it checks the ordered content, and reports the delivery") {
    ledger.loses_next_receipt = true;
    REQUIRE(buy() == "TIMEOUT");
    wanted.what = "O-1";
    seller.bytes[0] ^= 1;
    access("order=O-1", "OK", "", "O-1");
    ledger.answers["/v1/access?order=O-1"]["fingerprint"] = testing::content_of(seller.bytes).hex();
    CHECK(get() == "WRONG_CONTENT");
    CHECK(fetched.unaccepted);
}

}  // namespace

}  // namespace sanquan::trade
