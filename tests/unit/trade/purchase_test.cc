// Goal: a purchase pays once, and only for the right file. Method: each branch against a scripted ledger and seller.
#include <chrono>

#include "client/support/write_file.h"
#include "tests/support/catch.h"
#include "tests/unit/trade/buying.h"

namespace sanquan::trade {
namespace {

TEST_CASE_METHOD(Buying, "purchase: it asks before it pays, and a second run pays nothing") {
    CHECK(buy() == "OK");
    CHECK(user.heard == "terms order? ordered");
    CHECK(ledger.done == "place_order accept_delivery settle_order");
    CHECK(has_file());
    CHECK(files() == "rain rain.voucher");
    seller.is_down = true;
    CHECK(buy() == "OK");
    CHECK(report.was_settled);
    CHECK(ledger.done.empty());
}

TEST_CASE_METHOD(Buying, "purchase: it pays the lowest agreed price that it may use") {
    ledger.conclude("N-1", fen(450));
    ledger.conclude("N-2", fen(400));
    ledger.conclude("N-3", fen(1)).set_used(true);
    ledger.conclude("N-4", fen(1)).set_state(wire::VERIFIED);
    ledger.conclude("N-5", fen(1)).set_listing("L-2");
    ledger.conclude("N-6", fen(1)).set_consumer("X-OTHER");
    options.max_price = {Amount(400), "CNY"};
    REQUIRE(buy() == "OK");
    CHECK(amount_of(ledger.order().record.price()).to_string() == "400");
    CHECK(ledger.negotiations.at("N-2").used());
}

TEST_CASE_METHOD(Buying, "purchase: an unfit offer is not ordered") {
    SECTION("paused") {
        ledger.listing["effective_status"] = "PAUSED";
        CHECK(buy() == "LISTING_STATUS");
    }
    SECTION("by agreement") {
        ledger.terms.set_mode(wire::EXCHANGE_MODE);
        CHECK(buy() == "AGREEMENT_REQUIRED");
    }
    SECTION("no download") {
        ledger.about["download"] = "USE_OUTSIDE_TIME";
        options.order_anyway = true;
        CHECK(buy() == "USE_OUTSIDE_TIME");
    }
    SECTION("calls") {
        ledger.listing["calls"].emplace_object();
        CHECK(buy() == "ACCESS_CALLS_ONLY");
    }
    SECTION("not sealed") {
        ledger.about.erase("sealed");
        options.sealed = true;
        CHECK(buy() == "SEALED_NOT_OFFERED");
    }
    SECTION("two purposes") {
        ledger.terms.add_purposes("research");
        ledger.terms.add_purposes("tourism");
        CHECK(buy() == "PURPOSE_NOT_OFFERED");
    }
    SECTION("too dear") {
        options.max_price = {Amount(499), "CNY"};
        CHECK(buy() == "PRICE_ABOVE_LIMIT");
    }
    SECTION("another currency") {
        options.max_price = {Amount(900), "USD"};
        CHECK(buy() == "PRICE_ABOVE_LIMIT");
    }
    SECTION("bought before") {
        ledger.own["already_bought"] = true;
        CHECK(buy() == "ALREADY_BOUGHT");
    }
    CHECK(ledger.done.empty());
    CHECK(files().empty());
}

TEST_CASE_METHOD(Buying, "purchase: nothing is ordered that cannot be finished") {
    SECTION("no folder") {
        options.out = folder.path / "missing/rain";
        CHECK(buy() == "IO");
    }
    SECTION("no folder for the voucher") {
        options.voucher = folder.path / "missing/voucher";
        CHECK(buy() == "IO");
    }
    SECTION("the voucher would replace the file") {
        options.voucher = options.out;
        CHECK(buy() == "IO");
    }
    SECTION("a folder as the file") {
        options.out = folder.path;
        CHECK(buy() == "BAD_REQUEST");
    }
    SECTION("another file is there") {
        REQUIRE(replace_file(options.out, "mine"));
        CHECK(buy() == "OUTPUT_EXISTS");
        CHECK(stored("rain") == "mine");
    }
    SECTION("no service") {
        ledger.answers["/v1/services/X-SELLER"]["service"] = nullptr;
        CHECK(buy() == "NO_SERVICE");
    }
    SECTION("the seller is down") {
        seller.is_down = true;
        CHECK(buy() == "SELLER_UNREACHABLE");
        CHECK(user.buy_obstacle == BuyObstacle::kNotDeliverable);
    }
    SECTION("a complaint without an order") {
        options.complaint = "too early";
        CHECK(buy() == "ORDER_UNKNOWN");
    }
    SECTION("the user declines") {
        user.agrees = [] { return false; };
        CHECK(buy() == "NOT_CONFIRMED");
    }
    SECTION("the ledger refuses") {
        ledger.refusals["place_order"] = Code::kInsufficientFunds;
        CHECK(buy() == "INSUFFICIENT_FUNDS");
    }
    CHECK(ledger.done.empty());
    CHECK(report.order.id().empty());
}

TEST_CASE_METHOD(Buying, "purchase: deadlines count from the user's answer") {
    user.agrees = [this] {
        ledger.clock.let_pass(std::chrono::hours(2));
        return true;
    };
    ledger.listing["acceptance_ms_max"] = "1000";
    CHECK(buy() == "OK");
    CHECK(report.order.record.acceptance_deadline_ms() == ledger.time().value + 3'601'000);
}

TEST_CASE_METHOD(Buying, "purchase: two runs at once place one order") {
    user.agrees = [this] {
        ScriptedUser twin;
        PurchaseOptions same = options;
        same.out += "-twin";
        return purchase(buyer, same, twin).has_ordered;
    };
    CHECK(buy() == "OK");
    CHECK_FALSE(report.has_ordered);
    CHECK(ledger.orders.size() == 1);
    CHECK(has_file());
}

TEST_CASE_METHOD(Buying, "purchase: an order whose receipt was lost is found again") {
    ledger.loses_next_receipt = true;
    REQUIRE(buy() == "TIMEOUT");
    CHECK(user.buy_obstacle == BuyObstacle::kOrderInDoubt);
    SECTION("and finished") {
        CHECK(buy() == "OK");
        CHECK(user.heard == "terms continued accept?");
    }
    SECTION("from a newer listing, under its own terms") {
        options.listing = "L-2";
        options.sealed = true;
        CHECK(buy() == "OK");
        CHECK(user.heard == "other_listing not_sealed terms continued accept?");
    }
    SECTION("but its reference does not serve another listing") {
        options.listing = "L-2";
        options.reference = "first";
        CHECK(buy() == "REFERENCE_USED");
    }
    SECTION("and refunded once it is overdue, even without a place for the file") {
        ledger.clock.let_pass(std::chrono::hours(2));
        options.out = folder.path / "missing/rain";
        CHECK(buy() == "ORDER_REFUNDED");
        CHECK(ledger.done == "cancel_order");
        CHECK(buy() == "ORDER_REFUNDED");
        CHECK(ledger.done.empty());
    }
    SECTION("and finished although a fast clock calls it overdue") {
        ledger.buyer_clock_ahead_ms = 7'200'000;
        CHECK(buy() == "OK");
        CHECK(ledger.done == "accept_delivery settle_order");
    }
    SECTION("and another refusal of the refund is reported") {
        ledger.clock.let_pass(std::chrono::hours(2));
        ledger.refusals["cancel_order"] = Code::kSubjectFrozen;
        CHECK(buy() == "SUBJECT_FROZEN");
    }
    CHECK(ledger.orders.size() == 1);
}

TEST_CASE_METHOD(Buying, "purchase: an inspected file waits for the user") {
    options.inspect = true;
    REQUIRE(buy() == "OK");
    CHECK(ledger.done == "place_order");
    options.inspect = false;
    seller.is_down = true;
    SECTION("who accepts") {
        CHECK(buy() == "OK");
        CHECK(report.order.status() == wire::SETTLED);
    }
    SECTION("who declines") {
        user.agrees = [] { return false; };
        CHECK(buy() == "NOT_CONFIRMED");
        CHECK(ledger.done.empty());
    }
    SECTION("who complains") {
        options.complaint = "half is missing";
        CHECK(buy() == "OK");
        options.complaint.clear();
        CHECK(buy() == "ORDER_DISPUTED");
    }
    SECTION("and is not accepted if the seller recorded another digest") {
        ledger.order().record.set_delivered(Bytes(32, 'x'));
        CHECK(buy() == "WRONG_CONTENT");
        CHECK(user.heard == "complain?");
        CHECK(ledger.done.empty());
    }
}

TEST_CASE_METHOD(Buying, "purchase: wrong bytes are kept as evidence, and never accepted") {
    seller.bytes[7] ^= 1;
    CHECK(buy() == "WRONG_CONTENT");
    CHECK(files() == "rain.rejected");
    user.complains = true;
    SECTION("in time") {
        Bytes evidence;
        ledger.after = [&](const wire::Operation& done) { evidence = done.complain().evidence(); };
        CHECK(buy() == "OK");
        CHECK(ledger.done == "complain");
        CHECK(evidence == testing::content_of(seller.bytes).bytes());
    }
    SECTION("too late to complain") {
        ledger.clock.let_pass(std::chrono::days(8));
        CHECK(buy() == "WRONG_CONTENT");
        CHECK(ledger.done.empty());
    }
}

TEST_CASE_METHOD(Buying, "purchase: the last steps can be repeated") {
    SECTION("the delivery was not recorded") {
        seller.records_delivery = false;
        CHECK(buy() == "SELLER_ANSWER_INVALID");
        seller.records_delivery = true;
    }
    SECTION("the price was held back") {
        ledger.refusals["settle_order"] = Code::kSubjectFrozen;
        CHECK(buy() == "SUBJECT_FROZEN");
        CHECK(report.order.status() == wire::DELIVERY_ACCEPTED);
        ledger.refusals.clear();
    }
    REQUIRE(replace_file(folder.path / "rain.voucher", "another trade"));
    CHECK(buy() == "OK");
    CHECK(stored("rain.voucher") == "another trade");
    CHECK(stored("rain.O-1.voucher") == "voucher of O-1");
}

TEST_CASE_METHOD(Buying, "purchase: the order pays the fee for its download, within the limit") {
    ledger.about["first_fee"] = to_json(fen(7));
    const std::uint64_t listed = GENERATE(0U, 500U);
    if (listed == 0) {
        ledger.terms.clear_price();
    }
    options.max_price = {Amount(listed + 6), "CNY"};
    CHECK(buy() == "PRICE_ABOVE_LIMIT");
    options.max_price.reset();
    CHECK(buy() == "OK");
    CHECK(ledger.order().record.price().amount() == fen(listed + 7).amount());
}

TEST_CASE_METHOD(Buying, "purchase: a fee in another currency than the price orders nothing") {
    ledger.about["first_fee"] = to_json(fen(7));
    ledger.terms.mutable_price()->set_currency("USD");
    CHECK(buy() == "ACCESS_USE_NEEDED");
    CHECK(ledger.done.empty());
}

TEST_CASE_METHOD(Buying, "purchase: it seals unasked when the seller requires that") {
    ledger.about["sealed_required"] = true;
    ledger.loses_next_receipt = true;
    CHECK(buy() == "TIMEOUT");
    CHECK(user.heard == "sealed_terms order?");
    CHECK(ledger.order().is_sealed());
}

TEST_CASE_METHOD(Buying, "purchase: it finishes a named order, but only for its buyer") {
    ledger.loses_next_receipt = true;
    REQUIRE(buy() == "TIMEOUT");
    const bool is_sale = GENERATE(true, false);
    if (is_sale) {
        ledger.order().record.clear_listing();
    }
    options.listing = "O-1";
    ledger.order().record.set_buyer("X-OTHER");
    CHECK(buy() == "ORDER_UNKNOWN");
    ledger.order().record.set_buyer("X-BUYER");
    CHECK(buy() == "OK");
    CHECK(user.heard == (is_sale ? "continued accept?" : "terms continued accept?"));
    CHECK(ledger.done == "accept_delivery settle_order");
    CHECK(has_file());
}

TEST_CASE_METHOD(Buying, "purchase: nothing is ordered on an answer that lacks a member") {
    const std::string lost = GENERATE("already_bought", "reference", "listing");
    ledger.spoil = [&](boost::json::object& answer) { answer.erase(lost); };
    REQUIRE(buy() == "BAD_ANSWER");
    CHECK(report.outcome.error().context.find(lost) != std::string::npos);
    CHECK(ledger.orders.empty());
}

TEST_CASE_METHOD(Buying, "purchase: a settled order gets the content that the ledger names now") {
    REQUIRE(buy() == "OK");
    seller.bytes = "cleaned";
    ledger.answers["/v1/access?order=O-1"]["fingerprint"] = testing::content_of(seller.bytes).hex();
    CHECK(buy() == "OK");
    CHECK(has_file());
    options.out = folder.path / "again";
    CHECK(buy() == "OK");
    CHECK(stored("again") == "cleaned");
}

}  // namespace

}  // namespace sanquan::trade
