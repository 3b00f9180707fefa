// Goal: a buyer of calls signs for no more than it must, and keeps its limit. Method: a scripted seller notes every total.
#include <boost/json/parse.hpp>
#include <chrono>
#include <memory>
#include <string>

#include "client/support/write_file.h"
#include "client/trade/call/caller.h"
#include "client/trade/call/deposits.h"
#include "client/trade/call/packages.h"
#include "tests/support/catch.h"
#include "tests/unit/trade/buying.h"

namespace sanquan::trade {
namespace {

struct Calling : Buying {
    wire::CallOffer calls;
    CallOptions chosen;
    Offer offer;
    std::unique_ptr<Caller> caller;  // reset it to start another command
    std::string kind;                // of the latest answer

    Calling() {
        ledger.terms.clear_price();
        *calls.mutable_price() = fen(1);
        calls.set_per_calls(1);
        calls.set_window(100'000);
        chosen.limit = {Amount(1'000'000), "CNY"};
        ledger.answers["/v1/access?calls=true&order=O-1"] = {{"code", "OK"}};
    }

    Status try_call(const std::string& id) {
        if (!caller) {
            ledger.listing["calls"] = to_json(calls);
            SANQUAN_TRY_ASSIGN(offer, load_call_offer(buyer, "L-1"));
            SANQUAN_TRY_ASSIGN(caller, Caller::open(buyer, chosen, offer, user));
        }
        return caller->call({"GET", "rain", "", "", "", "", id}, [this](const CallAnswer& answer) {
            kind = answer.kind;
            return Status();
        });
    }

    std::string call(const std::string& id = "") { return code_of(try_call(id)); }

    void get_answers(unsigned count) {
        for (unsigned done = 0; done < count; ++done) {
            REQUIRE(call() == "OK");
        }
    }

    void claim_all_and_close(const std::string& meter) {
        ledger.meters[meter].claimed = seller.signed_for(meter);
        ledger.meters[meter].status = "CLOSED";
    }
};

TEST_CASE_METHOD(Calling, "call: the first call buys the licence, and later commands reuse it") {
    get_answers(1);
    caller.reset();
    chosen.limit.reset();
    get_answers(1);
    CHECK(user.heard == "terms calls? meter_opened");
    CHECK(ledger.done == "place_order accept_delivery settle_order open_meter");
    CHECK(seller.signed_for() == 2);
}

TEST_CASE_METHOD(Calling,
                 "call: a demand for a higher total gets only as many more as were answered") {
    const unsigned answered = GENERATE(0U, 1U, 10U);
    get_answers(answered);
    seller.lie = [](const auto&) { return ScriptedSeller::refuse(402, Code::kCallTotalNeeded); };
    for (int command = 0; command < 3; ++command) {
        CHECK(call() == "CALL_WINDOW_FULL");
        caller.reset();
    }
    CHECK(user.call_obstacle == CallObstacle::kTotalRefused);
    CHECK(seller.signed_for() == answered + 1 + answered);
}

TEST_CASE_METHOD(Calling, "call: the agreed price counts against the limit, in later meters too") {
    *ledger.terms.mutable_price() = fen(600);
    ledger.conclude("N-1", fen(400));
    chosen.limit = {Amount(500), "CNY"};
    get_answers(1);
    CHECK(amount_of(ledger.order().record.price()).to_string() == "400");
    CHECK(ledger.negotiations.at("N-1").used());
    claim_all_and_close(ledger.meters.begin()->first);
    caller.reset();
    get_answers(1);
    CHECK(ledger.meters.size() == 2);
}

TEST_CASE_METHOD(Calling, "call: ending meter after meter earns a seller nothing more") {
    const unsigned answered = GENERATE(0U, 7U);
    get_answers(answered);
    seller.lie = [this](const std::string& meter) {
        claim_all_and_close(meter);
        return ScriptedSeller::refuse(403, Code::kMeterEnded);
    };
    for (unsigned sent = answered + 1; sent <= answered + 3; ++sent) {
        CHECK(call() == "SELLER_ANSWER_INVALID");
        std::uint64_t paid = 0;
        for (const auto& meter : ledger.meters) {
            paid += meter.second.claimed;
        }
        CHECK(paid <= sent + answered);
    }
}

TEST_CASE_METHOD(Calling, "call: a busy program signs seldom, and never beyond the window") {
    calls.set_window(50);
    for (unsigned answered = 0; answered < 300; ++answered) {
        get_answers(1);
        REQUIRE(seller.signed_for() <= answered + std::min(answered + 1, 50U));
    }
    CHECK(seller.totals["M-1"].size() < 15);
}

TEST_CASE_METHOD(Calling, "call: counts that a power cut has lost are bridged") {
    get_answers(3);
    ledger.meters["M-1"].claimed += 2;
    caller.reset();
    CHECK(call() == "OK");
}

TEST_CASE_METHOD(Calling, "call: a cut call is paid once, also when its meter has closed") {
    const std::string id = GENERATE("", "monday");
    seller.cuts_answers = true;
    CHECK(call(id) == "SELLER_UNREACHABLE");
    seller.cuts_answers = false;
    if (GENERATE(false, true)) {
        claim_all_and_close("M-1");
        CHECK(call("another") == "OK");
    }
    caller.reset();
    CHECK(call(id) == "OK");
    CHECK(kind == "repeated");
    CHECK(ledger.meters["M-1"].claimed == 1);
}

TEST_CASE_METHOD(Calling, "call: one that failed or never left takes no place") {
    calls.set_window(1);
    get_answers(1);
    seller.is_down = true;
    CHECK(call("a") == "SELLER_UNREACHABLE");
    seller.is_down = false;
    seller.lie = [](const auto&) { return ScriptedSeller::refuse(502, Code::kCallFailed); };
    CHECK(call("b") == "CALL_FAILED");
    seller.lie = nullptr;
    CHECK(call("c") == "OK");
    CHECK(seller.signed_for() == 2);
}

TEST_CASE_METHOD(
    Calling, "call: lost calls fill the window over all meters, until the user writes them off") {
    calls.set_window(2);
    seller.cuts_answers = true;
    CHECK(call("a") == "SELLER_UNREACHABLE");
    CHECK(call("b") == "SELLER_UNREACHABLE");
    CHECK(call("c") == "CALL_WINDOW_FULL");
    claim_all_and_close("M-1");
    caller.reset();
    seller.cuts_answers = false;
    CHECK(call("c") == "CALL_WINDOW_FULL");
    CHECK(write_off_calls(buyer, "").value().at("L-1") == 2);
    CHECK(call("c") == "OK");
}

TEST_CASE_METHOD(Calling, "call: the limit covers the licence and all meters") {
    *ledger.terms.mutable_price() = fen(100);
    chosen.limit.reset();
    CHECK(call() == "CALL_LIMIT_NEEDED");
    chosen.limit = {Amount(100), "CNY"};
    CHECK(call() == "CALL_LIMIT_REACHED");
    CHECK(ledger.done.empty());
    chosen.limit->amount = Amount(103);
    get_answers(1);
    ledger.clock.let_pass(std::chrono::days(1));
    get_answers(2);
    CHECK(ledger.meters.at("M-2").calls == 2);
    CHECK(call() == "CALL_LIMIT_REACHED");
}

TEST_CASE_METHOD(Calling, "call: a licence that was never paid does not count against the limit") {
    *ledger.terms.mutable_price() = fen(100);
    chosen.limit->amount = Amount(101);
    SECTION("refused") {
        ledger.refusals["place_order"] = Code::kInsufficientFunds;
        CHECK(call() == "INSUFFICIENT_FUNDS");
        ledger.refusals.clear();
    }
    SECTION("refunded") {
        seller.records_delivery = false;
        CHECK(call() == "SELLER_ANSWER_INVALID");
        ledger.clock.let_pass(std::chrono::hours(2));
        CHECK(call() == "ORDER_REFUNDED");
        seller.records_delivery = true;
    }
    chosen.reference = "second";
    CHECK(call() == "OK");
}

TEST_CASE_METHOD(Calling, "call: a renewed package adds its calls, outside the limit") {
    *ledger.terms.mutable_price() = fen(500);
    calls.clear_price();
    chosen.limit = {Amount(600), "CNY"};
    ledger.answers["/v1/access?calls=true&order=O-1"]["uses_left"] = "0";
    ledger.answers["/v1/access?calls=true&order=O-2"] = {{"code", "OK"}, {"uses_left", "3"}};
    get_answers(1);
    claim_all_and_close("M-1");
    const auto hold = [this](const std::string& licences) {
        ledger.answers["/v1/holdings?asset=A"] =
            boost::json::parse(R"({"holdings": [{"asset": "A", "renews": "O-1", "listing": "L-1",
                "until_ms": "1900000000000", "licences": [
                {"order": "O-1", "listing": "L-1", "until_ms": "1900000000000", "uses_left": "0"})" +
                               licences + "]}]}")
                .as_object();
    };
    hold("");
    CHECK(call() == "USE_COUNT_EXCEEDED");
    const Renewal renewal = plan_renewal(buyer, load_holding(buyer, "A").value(), {}).value();
    REQUIRE(code_of(renew_calls(buyer, renewal, user).outcome) == "OK");
    CHECK(ledger.order().status() == wire::SETTLED);
    hold(R"(, {"order": "O-2", "listing": "L-1", "until_ms": "1900000000000", "uses_left": "3"})");
    caller.reset();
    CHECK(call() == "OK");
    CHECK(ledger.meters.at("M-2").calls == 3);
    CHECK(ledger.orders.size() == 2);
}

TEST_CASE_METHOD(Calling, "call: a meter whose receipt was lost is found again") {
    ledger.after = [this](const wire::Operation& done) {
        ledger.loses_next_receipt = done.has_open_meter();
    };
    CHECK(call() == "TIMEOUT");
    CHECK(call() == "OK");
    CHECK(ledger.meters.size() == 1);
}

TEST_CASE_METHOD(Calling, "call: no further meter opens while something stands in the way") {
    get_answers(1);
    claim_all_and_close("M-1");
    caller.reset();
    auto& access = ledger.answers["/v1/access?calls=true&order=O-1"];
    SECTION("the licence has expired") {
        access["code"] = "GRANT_EXPIRED";
        CHECK(call() == "GRANT_EXPIRED");
    }
    SECTION("the package is used up") {
        access["uses_left"] = "0";
        CHECK(call() == "USE_COUNT_EXCEEDED");
    }
    SECTION("the seller may still claim") {
        ledger.meters["M-1"].status = "ENDED";
        CHECK(call() == "METER_TOO_EARLY");
    }
    SECTION("the deposit is too high") {
        ledger.refusals["open_meter"] = Code::kInsufficientFunds;
        CHECK(call() == "INSUFFICIENT_FUNDS");
        CHECK(user.call_obstacle == CallObstacle::kDepositTooHigh);
    }
    SECTION("the budget is damaged") {
        REQUIRE(replace_file(folder.path / "calls/X-BUYER/L-1/books.json", "{}"));
        CHECK(call() == "IO");
    }
    CHECK(ledger.meters.size() == 1);
    CHECK(ledger.orders.size() == 1);
}

TEST_CASE_METHOD(Calling, "call: a complaint about the deposit ends the meter, and is filed once") {
    const auto complain = [this](const char* named) {
        ledger.done.clear();
        const auto order = complain_about_calls(buyer, {named, "", "no answers"});
        return std::string(text(order ? Code::kOk : order.error().code));
    };
    CHECK(complain("L-1") == "ORDER_UNKNOWN");
    get_answers(1);
    CHECK(complain("L-1") == "NO_DEPOSIT");
    ledger.deposit["status"] = "DEPOSIT_OPEN";
    CHECK(complain("L-1") == "OK");
    CHECK(ledger.done == "complain close_meter");
    CHECK(complain("O-1") == "OK");
    CHECK(ledger.done.empty());
}

TEST_CASE_METHOD(Calling, "call: the buyer settles a deposit only to get money back") {
    get_answers(1);
    ledger.done.clear();
    const bool is_ripe = GENERATE(true, false);
    const int refund = GENERATE(0, 5'000);
    ledger.deposit["ripe"] = is_ripe;
    ledger.deposit["refund_basis_points"] = refund;
    CHECK(take_back_deposit(buyer, "O-1").has_value());
    CHECK(ledger.done == (is_ripe && refund > 0 ? "settle_deposit" : ""));
}

TEST_CASE_METHOD(Calling, "call: a refunded licence leads to advice, and to no further meter") {
    get_answers(1);
    claim_all_and_close("M-1");
    ledger.answers["/v1/access?calls=true&order=O-1"]["code"] = "GRANT_REVOKED";
    CHECK(call() == "GRANT_REVOKED");
    CHECK(user.call_obstacle == CallObstacle::kLicenceUsedUp);
}

}  // namespace

}  // namespace sanquan::trade
