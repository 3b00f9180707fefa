// Goal: `sell` stops at undeclared identifiers, signs each inspection once, and names an original. Method: a ledger in memory.
#include <string>

#include "client/trade/signed_inspection.h"
#include "tests/support/catch.h"
#include "tests/unit/trade/sale_world.h"

namespace sanquan::trade {
namespace {

constexpr const char* kShopsWithPhones = "shop,phone\nNorth,13887214509\nSouth,15912473068\n";
constexpr const char* kTwoRainyDays = "day,rain_mm\n2026-01-01,3\n2026-01-02,5\n";

TEST_CASE_METHOD(SaleWorld, "identifiers stop a sale until they are declared or explained",
                 "[sell]") {
    write_file("rain.csv", kShopsWithPhones);
    check_refused(first_terms(), Code::kUndeclaredIdentifiers, "phone holds 2");
    check_refused(first_terms({{"not-personal", "shop=names"}}), Code::kUndeclaredIdentifiers,
                  "phone=REASON");
    for (const char* typed : {"phone", "phone=", "=hotlines", "phone=tel 13887214509"}) {
        CHECK_FALSE(try_sell(first_terms({{"not-personal", typed}})));
    }
    SECTION("declared") { CHECK(sell(first_terms({{"source", "personal"}})).inside.is_signed); }
    SECTION("explained") {
        const Sale sale = sell(first_terms({{"not-personal", "phone=hotlines, all public"}}));
        CHECK_THAT(preview, Catch::Contains("hotlines, all public"));
        const Sale again = sell();
        CHECK((sale.inside.is_signed && !again.failure && !again.inside.is_signed));
        sell({{"not-personal", "phone=front desks"}});
        const auto stated = load_inspections(*this, sale.file.asset).value().seller.value();
        CHECK((stated.result.rows == 2 && stated.explanations.at("phone") == "front desks"));
    }
    SECTION("under earlier rules") {
        request.party.has_rules_5 = false;
        check_refused(first_terms(), Code::kUndeclaredIdentifiers, "--source personal");
        CHECK_FALSE(sell(first_terms({{"not-personal", "phone=hotlines"}})).inside.is_signed);
        CHECK_FALSE(sell().failure);
    }
    SECTION("the other files go on") {
        write_file(files.emplace_back("days.csv"), kTwoRainyDays);
        const auto sales = try_sell(first_terms()).value().sales;
        CHECK((sales[0].failure && sales[1].inside.is_signed));
    }
}

TEST_CASE_METHOD(SaleWorld, "a sample is inspected too", "[sell]") {
    write_file("rain.csv", kTwoRainyDays);
    check_refused(first_terms({{"sample", write_file("head.csv", kShopsWithPhones)}}),
                  Code::kUndeclaredIdentifiers, "sample");
    CHECK_FALSE(
        sell(first_terms({{"sample", write_file("head.csv", "hotel,guests\nA,10\n")}})).failure);
    CHECK_THAT(preview, Catch::Contains("hotel, guests"));
}

TEST_CASE_METHOD(SaleWorld, "what is not a table is sold without an inspection", "[sell]") {
    write_file("rain.csv", std::string("\x89PNG\r\n\x1a\n\0\0\0\rIHDR", 16));
    CHECK_FALSE(put_on_sale().inside.is_signed);
    CHECK_THAT(preview, Catch::Contains("not inspected"));
}

TEST_CASE_METHOD(SaleWorld, "a series promises its columns until that is withdrawn", "[sell]") {
    write_file("rain.csv", kTwoRainyDays);
    check_refused(first_terms({{"promise-columns", "yes"}}), Code::kBadRequest, "--updates");
    const std::string asset = sell(first_terms({{"updates", "daily"}})).file.asset;
    CHECK_THAT(preview, Catch::Contains("--promise-columns"));
    const auto promise = [&] { return load_inspections(*this, asset).value().promise; };
    CHECK_FALSE(promise());
    sell({{"promise-columns", "yes"}});
    CHECK(promise().value().columns.back().type == "number");
    CHECK_FALSE(sell({{"promise-columns", "yes"}}).inside.has_changed_promise);

    CHECK_FALSE(
        try_sell({{"schema", write_file("other.json", R"({"fields":[{"name":"snow"}]})")}}));
    const std::string schema =
        write_file("schema.json",
                   R"({"fields":[{"name":"rain_mm","type":"integer","description":"At noon"}]})");
    CHECK(sell({{"promise-columns", "yes"}, {"schema", schema}}).inside.is_signed);
    const inspect::Column rain = promise().value().columns.back();
    CHECK((rain.type == "integer" && rain.description == "At noon"));
    sell({{"promise-columns", "no"}});
    CHECK_FALSE(promise());
}

TEST_CASE_METHOD(SaleWorld, "a salt or other line ends do not hide the original", "[sell]") {
    write_file("rain.csv", kTwoRainyDays);
    const std::string original = put_on_sale().file.asset;
    request.is_dry_run = true;
    files = {"copy.csv"};
    write_file("copy.csv", kTwoRainyDays);
    CHECK(sell(first_terms({{"salt", std::string(64, 'a')}})).same_content_as == original);
    // The unsalted fingerprint of personal data never leaves the machine.
    CHECK(sell(first_terms({{"source", "personal"}})).same_content_as.empty());
    write_file("copy.csv", "day,rain_mm\r\n2026-01-01,3\r\n2026-01-02,5\r\n");
    CHECK(sell(first_terms()).same_content_as == original);
}

}  // namespace
}  // namespace sanquan::trade
