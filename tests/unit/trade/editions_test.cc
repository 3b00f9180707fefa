// Goal: a folder's top level holds exactly the editions to use, and a pass costs only what is new. Method: a scripted series.
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <string>

#include "client/support/write_file.h"
#include "client/trade/buy/edition_folder.h"
#include "tests/support/catch.h"
#include "tests/unit/trade/subscribing.h"

namespace sanquan::trade {
namespace {

struct Subscribed : Subscribing {
    Subscribed() {
        REQUIRE(buy() == "OK");
        REQUIRE(pass() == "OK");
        std::filesystem::remove_all(following.out / "vouchers");
    }

    std::string fetch_file(std::uint32_t edition = 0) {
        FetchOptions wanted;
        wanted.what = "A";
        wanted.out = folder.path / "one";
        wanted.edition = edition;
        std::filesystem::remove(wanted.out);
        seller.bytes = seller.editions.at(1);
        const Status outcome = fetch(buyer, wanted, user).outcome;
        return outcome ? stored("one") : code_of(outcome);
    }
};

TEST_CASE("editions: a seller's name for a file stays inside the folder") {
    const auto name = [](const std::string& given, std::uint32_t number = 12) {
        wire::EditionRecord edition;
        edition.set_number(number);
        edition.set_original(12);
        edition.set_name(given);
        return edition_file_name(edition);
    };
    CHECK(name("../a b/$é雨.") == "000012-.._a_b___雨_");
    CHECK(name("fixed.csv", 31) == "000012.31-fixed.csv");
    CHECK(name("") == "000012-edition");
    CHECK(name("雨" + std::string(60, 'x')) == "000012-" + std::string(60, 'x'));
}

TEST_CASE("editions: numbers merge into ranges, and split again") {
    NumberSet numbers;
    for (const std::uint32_t number : {3U, 1U, 2U, 2U, 5U}) {
        numbers.add(number);
    }
    CHECK(numbers.ranges == decltype(numbers.ranges){{1, 3}, {5, 5}});
    numbers.remove(2);
    numbers.remove(5);
    CHECK(numbers.ranges == decltype(numbers.ranges){{1, 1}, {3, 3}});
}

TEST_CASE_METHOD(Subscribing,
                 "editions: a purchase puts its edition and its voucher into the folder") {
    publish();
    at(1).included = Code::kEditionNotIncluded;
    REQUIRE(buy() == "OK");
    CHECK(tree() == "000002-r.csv vouchers/O-1.voucher");
    seller.is_down = true;
    CHECK(pass() == "OK");
    CHECK(events == "got:2");
    std::filesystem::remove(report.file);
    std::filesystem::remove(report.voucher);
    CHECK(buy() == "OK");
    CHECK(pass() == "OK");
    CHECK(tree() == "vouchers/O-1.voucher");
}

TEST_CASE_METHOD(Subscribed,
                 "editions: corrections, stops and withdrawals move or name the files") {
    publish();
    publish(1);
    CHECK(pass() == "OK");
    CHECK(events == "got:2 got:3 replaced:1");
    CHECK(tree() == "000001.3-r.csv 000002-r.csv replaced/000001-r.csv");
    change(3).state = Code::kEditionStopped;
    change(2).record.set_withdrawn_ms(7);
    CHECK(pass() == "OK");
    CHECK(events == "restored:1 stopped:3 withdrawn:2");
    CHECK(tree() == "000001-r.csv 000002-r.csv stopped/000001.3-r.csv");
    change(3).state = Code::kOk;
    CHECK(pass() == "OK");
    CHECK(events == "replaced:1 restored:3");
}

TEST_CASE_METHOD(Subscribed,
                 "editions: one that is missed does not hold up the next, and comes later") {
    publish();
    publish();
    const Bytes right = seller.editions.at(2);
    std::string code = "OK";
    SECTION("not served") {
        seller.editions.erase(2);
        code = "EDITION_NOT_SERVED";
    }
    SECTION("wrong bytes") {
        seller.editions[2] = "other";
        code = "WRONG_CONTENT";
    }
    SECTION("its name is taken") {
        REQUIRE(replace_file(following.out / "000002-r.csv", "mine"));
        code = "OUTPUT_EXISTS";
    }
    SECTION("a complaint is open") { at(2).included = Code::kSubscriptionDisputed; }
    SECTION("it waits for an office") { at(2).state = Code::kEditionWaiting; }
    CHECK(pass() == code);
    CHECK(events == "got:3");
    CHECK(stored("rain/000002-r.csv") == (code == "OUTPUT_EXISTS" ? "mine" : ""));
    revisions += at(2).state == Code::kOk ? 0U : 1U;
    at(2).included = at(2).state = Code::kOk;
    seller.editions[2] = right;
    following.overwrite = true;
    CHECK(pass() == "OK");
    CHECK(events == "got:2");
    CHECK(stored("rain/000002-r.csv") == right);
}

TEST_CASE_METHOD(Subscribed, "editions: a pass with nothing new asks as much after many editions") {
    const auto reads_of_pass = [this] {
        ledger.reads = 0;
        REQUIRE(pass() == "OK");
        return ledger.reads;
    };
    const std::size_t few = reads_of_pass();
    for (int more = 0; more < 450; ++more) {
        publish().included = Code::kEditionNotIncluded;
    }
    publish();
    CHECK(pass() == "OK");
    CHECK(events == "got:452");
    CHECK(reads_of_pass() == few);
    at(452).included = Code::kEditionNotIncluded;
    CHECK(fetch_file() == "edition 1");
}

TEST_CASE_METHOD(Subscribed, "editions: a foreign or damaged folder is left alone") {
    const auto state = following.out / ".sanquan-editions.json";
    publish();
    REQUIRE(replace_file(state, R"({"format":1,"asset":"B","after":0,"revisions":0})"));
    CHECK(pass() == "OUTPUT_EXISTS");
    REQUIRE(
        replace_file(state, R"({"format":1,"asset":"A","after":0,"revisions":0,"have":[[2,1]]})"));
    CHECK(pass() == "BAD_REQUEST");
    CHECK(tree() == "000001-r.csv");
    std::filesystem::remove(state);
    seller.starts.clear();
    CHECK(pass() == "OK");
    CHECK(seller.starts.size() == 1);
}

TEST_CASE_METHOD(Subscribed,
                 "editions: one file is the newest edition as corrected, or the named one") {
    publish();
    publish(2);
    publish(1);
    CHECK(fetch_file() == "edition 3");
    CHECK(fetch_file(2) == "edition 2");
    at(3).state = Code::kEditionStopped;
    CHECK(fetch_file() == "edition 2");
    CHECK(fetch_file(3) == "EDITION_STOPPED");
    seller.editions.erase(2);
    CHECK(fetch_file() == "EDITION_NOT_SERVED");
    // A service of an earlier release refuses the parameter.
    seller.refusals.push_back(refusing(400, Code::kBadRequest));
    CHECK(fetch_file() == "edition 1");
}

TEST_CASE_METHOD(Subscribed,
                 "editions: a follower outlasts the seller's absence, and ends with its licence") {
    following.follows = true;
    int pauses = 0;
    waits = [&] {
        ++pauses;
        seller.is_down = pauses == 2;
        if (pauses == 2 || pauses == 5) {
            publish();
        }
        if (pauses == 6) {
            ledger.clock.let_pass(std::chrono::days(30));
        }
        return pauses < 9;
    };
    CHECK(pass() == "GRANT_EXPIRED");
    CHECK(events == "SELLER_UNREACHABLE got:2 got:3");
}

TEST_CASE_METHOD(Subscribed, "editions: a follower renews in time, once, and within its limit") {
    following.renew_up_to = {Amount(500), "CNY"};
    ledger.clock.let_pass(std::chrono::days(26));
    CHECK(pass() == "OK");
    CHECK(events.empty());
    ledger.clock.let_pass(std::chrono::days(2));
    publish();
    SECTION("within the limit") {
        CHECK(pass() == "OK");
        CHECK(events == "renewed got:2");
        CHECK(pass() == "OK");
        CHECK(placed.size() == 2);
    }
    SECTION("too dear") {
        plans["L-1"].successor = "L-2";
        plans["L-2"].price = 501;
        CHECK(pass() == "PRICE_ABOVE_LIMIT");
        CHECK(events == "got:2");
    }
    SECTION("overdue, until the next edition comes") {
        is_overdue = true;
        CHECK(pass() == "SERIES_OVERDUE");
        CHECK(events == "got:2");
        CHECK(placed.size() == 1);
        is_overdue = false;
        CHECK(pass() == "OK");
        CHECK(placed.size() == 2);
    }
    SECTION("overdue, until the licence ends") {
        is_overdue = following.follows = true;
        int pauses = 0;
        waits = [&] {
            ledger.clock.let_pass(std::chrono::days(1));
            return ++pauses < 9;
        };
        CHECK(pass() == "SERIES_OVERDUE");
        CHECK(placed.size() == 1);
    }
    SECTION("disputed") {
        ledger.deposit["status"] = "DEPOSIT_DISPUTED";
        CHECK(pass() == "ORDER_DISPUTED");
    }
    SECTION("revoked") {
        access = "GRANT_REVOKED";
        CHECK(pass() == "GRANT_REVOKED");
        CHECK(placed.size() == 1);
    }
}

}  // namespace
}  // namespace sanquan::trade
