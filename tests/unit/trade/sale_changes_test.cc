// Goal: a change keeps the product on sale and its customers in view. Method: whole runs on a ledger in memory.
#include <string>

#include "client/trade/sell/listing/grant_plan.h"
#include "tests/support/catch.h"
#include "tests/unit/trade/sale_world.h"

namespace sanquan::trade {
namespace {

TEST_CASE_METHOD(SaleWorld, "a new price names the customers and the agreed prices", "[sell]") {
    const Sale sale = put_on_sale();
    buy(sale);
    act("OW1", fmt::format("make_private_offer {{ reference: 'p' listing: '{}' buyer: 'OW2' price "
                           "{{ currency: 'CNY' amount: 'd' }} valid_until_ms: {} }}",
                           sale.way.listing, world.time().value + kSaleDayMs));
    const Sale dearer = sell({{"price", "600.00:CNY"}});
    CHECK((dearer.customers.count == 1 && dearer.chosen.agreed_prices == 1));
    CHECK_THAT(preview, Catch::Contains("1 customer") && Catch::Contains("keep their terms") &&
                            Catch::Contains("private offers") && Catch::Contains("stay on sale"));
    buy(sale);

    // A private offer that has expired is no loss to anybody.
    world.tick(2 * kSaleDayMs);
    const Sale later = sell({{"price", "700.00:CNY"}});
    CHECK((later.has_signed("offer") && later.chosen.agreed_prices == 0));
}

TEST_CASE_METHOD(SaleWorld, "a second change withdraws the first, which still waits", "[sell]") {
    const Sale sale = put_on_sale();
    const std::string first = sell({{"price", "600.00:CNY"}}).way.listing;
    CHECK(sell({{"price", "550.00:CNY"}}).signed_steps == SignedSteps{"withdraw", "offer"});
    CHECK(listing(first).status() == wire::DELISTED);
    CHECK(listing(sale.way.listing).status() == wire::LISTED);
    decide();
    CHECK(listing(sale.way.listing).status() == wire::DELISTED);
}

TEST_CASE_METHOD(SaleWorld, "a refused change leaves the old terms, and is not repeated",
                 "[sell]") {
    const Sale sale = put_on_sale();
    const SaleChoices change{{"price", "600.00:CNY"}};
    const std::string refused = sell(change).way.listing;
    act("EX", "change_listing { change: DELIST reason: 'too dear' listing: '" + refused + "' }");
    check_refused(change, Code::kSaleEnded, "--again");
    const Sale later = sell();
    CHECK((later.way.listing == sale.way.listing && later.way.on_sale));
    request.party.again = GENERATE(true, false);
    CHECK(sell(request.party.again ? change : SaleChoices{{"price", "550.00:CNY"}}).signed_steps ==
          SignedSteps{"offer"});
}

TEST_CASE_METHOD(SaleWorld, "earlier rules withdraw the old terms at once, and say so", "[sell]") {
    request.party.has_rules_4 = false;
    put_on_sale();
    CHECK(sell({{"price", "600.00:CNY"}}).signed_steps == SignedSteps{"withdraw", "offer"});
    CHECK_THAT(preview, Catch::Contains("nobody can buy it"));
}

TEST_CASE_METHOD(SaleWorld, "a changed file is to be published for those who paid", "[sell]") {
    const Sale sale = put_on_sale();
    buy(sale);
    write_file("rain.csv", "Monday,21 mm\n");
    const std::string command = "sanquan publish " + sale.file.asset + " rain.csv";
    check_refused({}, Code::kNotAsRegistered, command);
    CHECK_THAT(report, Catch::Contains("1 customer"));
    CHECK(sell({{"identifier", "rain-2"}}).signed_steps == SignedSteps{"register"});
    CHECK_THAT(preview, Catch::Contains("earlier buyers") && Catch::Contains(command));
}

TEST_CASE_METHOD(SaleWorld, "an extension renews the listing and the right, once", "[sell]") {
    const Sale sale = put_on_sale();
    files.clear();
    const SaleChoices extension{
        {"asset", sale.file.asset}, {"listing", sale.way.listing}, {"extend", "yes"}};
    CHECK(sell(extension).signed_steps.empty());
    const std::uint64_t days = GENERATE(350U, 400U, 900U);
    CAPTURE(days);
    world.tick(days * kSaleDayMs);
    decide();
    const Sale extended = sell(extension);
    CHECK((extended.has_signed("grant") && extended.has_signed("offer")));
    CHECK(extended.has_signed("withdraw") == (days > 365));
    CHECK(extended.listed.value().valid_until_ms() > world.time().value + 360 * kSaleDayMs);
    CHECK(extended.way.grant_until_ms > world.time().value + (365 + 2 * 90) * kSaleDayMs);
    decide();
    const Sale repeated = sell(extension);
    CHECK((repeated.way.on_sale && repeated.signed_steps.empty()));
}

TEST_CASE_METHOD(SaleWorld, "a later end brings the right that it needs", "[sell]") {
    put_on_sale();
    CHECK(sell({{"until", "+2000d"}}).signed_steps == SignedSteps{"grant", "offer"});
    CHECK_THAT(preview, Catch::Contains("right until"));
    CHECK(sell({{"until", "+2000d"}}).signed_steps.empty());
}

TEST_CASE_METHOD(SaleWorld, "an operator extends its listing after the owners its right",
                 "[sell]") {
    const std::string asset = sell(first_terms({{"operator", "PC"}})).file.asset;
    decide();
    sell();
    request.party.id = "PC";
    const std::string id = put_on_sale({{"asset", asset}}).way.listing;
    world.tick(350 * kSaleDayMs);
    decide();
    files.clear();
    request.party.id = "OW1";
    CHECK(sell({{"asset", asset}, {"operator", "PC"}, {"extend", "yes"}}).signed_steps ==
          SignedSteps{"grant"});
    request.party.id = "PC";
    const Sale extended = sell({{"asset", asset}, {"listing", id}, {"extend", "yes"}});
    CHECK(extended.signed_steps == SignedSteps{"offer"});
    CHECK(extended.listed.value().valid_until_ms() > world.time().value + 360 * kSaleDayMs);
    CHECK(extended.listed.value().split(1).basis_points() == 6'000);
}

}  // namespace
}  // namespace sanquan::trade
