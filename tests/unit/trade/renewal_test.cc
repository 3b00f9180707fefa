// Goal: a returning buyer loses no days, pays once, and never pays more unasked. Method: scripted plans and holdings.
#include "client/trade/buy/renewal.h"

#include <boost/json/object.hpp>
#include <chrono>
#include <string>

#include "tests/support/catch.h"
#include "tests/unit/trade/subscribing.h"

namespace sanquan::trade {
namespace {

struct Renewing : Subscribing {
    RenewalOptions wish;

    std::string renew_once() {
        wish.out = options.out;
        const auto renewal = plan_renewal(buyer, load_holding(buyer, "A").value(), wish);
        return code_of(renewal ? purchase(buyer, renewal->purchase, user).outcome
                               : tl::unexpected(renewal.error()));
    }

    [[nodiscard]] std::string last_order() const {
        const wire::PlaceOrder& order = placed.back();
        return fmt::format("{0} {1} {2} renews:{3}", order.client_reference(), order.listing(),
                           amount_of(order.price()).to_string(), order.renews());
    }
};

TEST_CASE_METHOD(Renewing, "renewal: a repeat pays nothing until the renewed term has begun") {
    REQUIRE(buy() == "OK");
    ledger.loses_next_receipt = true;
    CHECK(renew_once() == "TIMEOUT");
    CHECK(renew_once() == "OK");
    ledger.clock.let_pass(std::chrono::days(29));
    CHECK(renew_once() == "OK");
    CHECK(last_order() == "renew-O-1 L-1 500 renews:O-1");
    SECTION("the next month") { ledger.clock.let_pass(std::chrono::days(2)); }
    SECTION("on purpose") { wish.reference = "renew-O-2"; }
    CHECK(renew_once() == "OK");
    CHECK(renew_once() == "OK");
    CHECK(last_order() == "renew-O-2 L-1 500 renews:O-2");
}

TEST_CASE_METHOD(Renewing,
                 "renewal: a lapsed licence begins anew, and a refunded renewal is passed over") {
    REQUIRE(buy() == "OK");
    ledger.clock.let_pass(std::chrono::days(31));
    seller.records_delivery = false;
    CHECK(renew_once() == "SELLER_ANSWER_INVALID");
    ledger.clock.let_pass(std::chrono::hours(2));
    CHECK(renew_once() == "ORDER_REFUNDED");
    seller.records_delivery = true;
    CHECK(renew_once() == "OK");
    CHECK(renew_once() == "OK");
    CHECK(last_order() == "renew-O-1-2 L-1 500 renews:");
}

TEST_CASE_METHOD(Renewing, "renewal: another plan is no repeat of an unused renewal") {
    plans["L-3"] = {5'000, 365, "year"};
    REQUIRE(buy() == "OK");
    CHECK(renew_once() == "OK");
    wish.plan = "year";
    CHECK(renew_once() == "OK");
    CHECK(renew_once() == "OK");
    CHECK(last_order() == "renew-O-2 L-3 5000 renews:O-2");
}

TEST_CASE_METHOD(Renewing, "renewal: worse terms need the buyer's word") {
    REQUIRE(buy() == "OK");
    plans["L-1"].successor = "L-2";
    SECTION("dearer") { plans["L-2"].price = 600; }
    SECTION("shorter") { plans["L-2"].days = 29; }
    wish.plan = "month";
    CHECK(renew_once() == "PRICE_ABOVE_LIMIT");
    CHECK(user.buy_obstacle == BuyObstacle::kDearer);
    wish.max_price = {Amount(600), "CNY"};
    CHECK(renew_once() == "OK");
    CHECK(placed.back().listing() == "L-2");
}

TEST_CASE_METHOD(Renewing, "renewal: it takes a private offer") {
    REQUIRE(buy() == "OK");
    ledger.conclude("N-1", fen(300));
    ledger.own["agreed"] =
        boost::json::object{{"negotiation", "N-1"}, {"price", to_json(fen(300))}};
    CHECK(renew_once() == "OK");
    CHECK(last_order() == "renew-O-1 L-1 300 renews:O-1");
}

TEST_CASE_METHOD(Renewing, "renewal: a trial leads to a paid plan that the buyer chooses") {
    plans = {{"L-1", {0, 7, "trial", true}}, {"L-2", {}}, {"L-3", {5'000, 365, "year"}}};
    REQUIRE(buy() == "OK");
    CHECK(renew_once() == "NO_PLAN_ON_SALE");
    wish.plan = "trial";
    CHECK(renew_once() == "NO_PLAN_ON_SALE");
    ledger.own = {{"already_bought", true}, {"order", "O-1"}, {"grant", "G-1"}, {"listing", "L-1"}};
    SECTION("by its name") {
        wish.plan = "year";
        CHECK(renew_once() == "OK");
    }
    SECTION("by buying it") {
        options.listing = "L-3";
        CHECK(buy() == "OK");
        ledger.own = {{"already_bought", true},
                      {"order", "O-2"},
                      {"grant", "G-2"},
                      {"listing", "L-3"},
                      {"reference", "renew-O-1"}};
        CHECK(buy() == "OK");
        options.listing = "L-2";
        CHECK(buy() == "ALREADY_BOUGHT");
    }
    CHECK(last_order() == "renew-O-1 L-3 5000 renews:O-1");
}

TEST_CASE_METHOD(Renewing, "renewal: a second purchase follows the first, or says that it cannot") {
    REQUIRE(buy() == "OK");
    options.reference = "second";
    SECTION("the same rights") {
        CHECK(buy() == "OK");
        CHECK(last_order() == "second L-1 500 renews:O-1");
    }
    SECTION("other rights") {
        ledger.renewing = Code::kNotRenewable;
        CHECK(renew_once() == "NOT_RENEWABLE");
        CHECK(buy() == "OK");
        CHECK(report.offer.held_until.has_value());
        CHECK(last_order() == "second L-1 500 renews:");
    }
}

TEST_CASE_METHOD(Renewing,
                 "renewal: an old link leads to the successor, but not to a higher price") {
    plans["L-1"].successor = "L-2";
    plans["L-2"].price = 600;
    options.reference = "mine";
    CHECK(buy() == "PRICE_ABOVE_LIMIT");
    SECTION("a limit") { options.max_price = {Amount(600), "CNY"}; }
    SECTION("a person is asked") { options.is_asked = true; }
    SECTION("it is cheaper") { plans["L-2"].price = 400; }
    CHECK(buy() == "OK");
    CHECK(buy() == "OK");
    CHECK(placed.size() == 1);
    CHECK(placed.back().listing() == "L-2");
}

TEST_CASE_METHOD(Renewing, "renewal: a used trial or an undeliverable series is not ordered") {
    ledger.about["trial_used"] = true;
    CHECK(buy() == "TRIAL_USED");
    ledger.about.erase("trial_used");
    ledger.about["undeliverable"].emplace_object();
    CHECK(buy() == "NOT_DELIVERABLE");
    CHECK(placed.empty());
    options.order_anyway = true;
    CHECK(buy() == "OK");
}

}  // namespace
}  // namespace sanquan::trade
