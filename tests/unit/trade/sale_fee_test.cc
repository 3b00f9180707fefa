// Goal: a sale pays its exchange's tariff, and a new tariff alone changes no listing. Method: whole runs on a ledger in memory.
#include <string>

#include "client/trade/sell/listing/tariff.h"
#include "tests/support/catch.h"
#include "tests/unit/trade/sale_world.h"

namespace sanquan::trade {
namespace {

struct TariffWorld : SaleWorld {
    TariffWorld() { publish(300); }

    void publish(std::uint32_t fee) {
        act("EX", make_tariff_statement({.files = fee, .calls = 500}).ShortDebugString());
    }

    [[nodiscard]] std::string shares(const Sale& sale) const {
        const wire::ListingRecord record = listing(sale.way.listing);
        std::string text;
        for (const wire::SplitShare& share : record.terms().split()) {
            text += fmt::format("{}:{} ", share.organisation(), share.basis_points());
        }
        return text;
    }
};

TEST_CASE_METHOD(TariffWorld, "the tariff is shown before the first signature", "[tariff]") {
    sell(first_terms());
    CHECK_THAT(preview, Catch::Contains("asks 3.00%") && Catch::Contains("97.00%"));
    CHECK(shares(put_on_sale()) == "EX:300 OW1:9700 ");
}

TEST_CASE_METHOD(TariffWorld, "a stated fee wins over the tariff, and is remembered", "[tariff]") {
    CHECK(shares(put_on_sale({{"fee", "1.5%"}})) == "EX:150 OW1:9850 ");
    CHECK(shares(sell({{"price", "600.00:CNY"}})) == "EX:150 OW1:9850 ");
    CHECK_THAT(preview, Catch::Contains("may refuse less"));
    CHECK(shares(sell({{"fee", "0"}})) == "OW1:10000 ");
}

TEST_CASE_METHOD(TariffWorld, "only new terms take a new tariff", "[tariff]") {
    const SaleChoices choices = GENERATE(SaleChoices(), SaleChoices{{"exchange", "EX"}});
    put_on_sale(choices);
    publish(400);
    CHECK(sell(first_terms(choices)).signed_steps.empty());
    CHECK(shares(sell({{"price", "600.00:CNY"}})) == "EX:400 OW1:9600 ");
    publish(0);
    CHECK(sell({{"price", "600.00:CNY"}}).signed_steps.empty());
    CHECK(shares(sell({{"price", "700.00:CNY"}})) == "OW1:10000 ");
}

TEST_CASE_METHOD(TariffWorld, "a waiting run signs the fee that it has shown", "[tariff]") {
    request.waits = true;
    while_waiting = [this] {
        publish(2'000);
        decide();
    };
    CHECK(shares(sell(first_terms())) == "EX:300 OW1:9700 ");
}

TEST_CASE_METHOD(TariffWorld, "co-owners share the fee that they have agreed to", "[tariff]") {
    request.party.also = {"OW2"};
    CHECK(shares(put_on_sale({{"owner", "OW1:7000,OW2:3000"}})) == "EX:300 OW2:2910 OW1:6790 ");
    publish(400);
    CHECK(shares(sell({{"price", "400.00:CNY"}})) == "EX:300 OW2:2910 OW1:6790 ");
    CHECK_THAT(preview, Catch::Contains("--fee 400"));
}

TEST_CASE_METHOD(TariffWorld, "an operator pays the fee from its own share", "[tariff]") {
    const std::string asset = sell(first_terms({{"operator", "PC"}})).file.asset;
    decide();
    sell();
    request.party.id = "PC";
    CHECK(shares(put_on_sale({{"asset", asset}})) == "EX:300 PC:3700 OW1:6000 ");
}

TEST_CASE("calls have a tariff of their own, and free listings have none", "[tariff]") {
    const Tariffs tariffs{{"EX", {.files = 300, .calls = 500}}};
    wire::CreateListing listing;
    listing.set_exchange("EX");
    CHECK_FALSE(asked_fee(tariffs, listing).has_value());
    listing.mutable_calls()->mutable_price()->set_currency("CNY");
    CHECK(asked_fee(tariffs, listing).value_or(0) == 500);
}

TEST_CASE("a share is typed in per cent or in basis points", "[tariff]") {
    for (const char* typed : {"250", "2.5%", "2.50％"}) {
        CHECK(parse_share(typed).value_or(0) == 250);
    }
    for (const char* typed : {"", "%", "2.5", "-1%", "2.555%", "101%", "3%%"}) {
        CHECK_FALSE(parse_share(typed).has_value());
    }
}

}  // namespace
}  // namespace sanquan::trade
