// Goal: a run changes only the listing and the terms that it showed. Method: an asset with several plans on a ledger in memory.
#include "client/trade/sell/listing/listing_plan.h"
#include "tests/support/catch.h"
#include "tests/unit/trade/sale_world.h"

namespace sanquan::trade {
namespace {

TEST_CASE_METHOD(SaleWorld, "each new term replaces the sale's own listing once, and no other plan",
                 "[sell]") {
    const auto change = GENERATE(as<SaleChoices>(), SaleChoices{{"price", "650.00:CNY"}},
                                 SaleChoices{{"term", "30d"}}, SaleChoices{{"until", "+9d"}},
                                 SaleChoices{{"purpose", "research"}}, SaleChoices{{"uses", "3"}},
                                 SaleChoices{{"fee", "100"}}, SaleChoices{{"tax", "BANK:600"}},
                                 SaleChoices{{"exchange", "US2"}});
    CAPTURE(change.begin()->first);
    const Sale sale = put_on_sale();
    world.role("US2", wire::EXCHANGE);
    const std::string yearly = add_plan(sale);
    const std::string trial = add_plan(sale, [](wire::CreateListing& plan) {
        plan.set_mode(wire::AUTHORISE_MODE);
        plan.clear_price();
        plan.clear_split();
    });

    const Sale changed = sell(change);
    CHECK(changed.signed_steps == SignedSteps{"offer"});
    CHECK_THAT(preview, Catch::Contains(sale.way.listing) && Catch::Contains("--listing " + trial));
    CHECK_FALSE(changed.way.on_sale);
    CHECK(changed.way.is_ready("approve"));
    CHECK(sell(change).signed_steps.empty());
    CHECK(listing(sale.way.listing).status() == wire::LISTED);
    CHECK(listing(changed.way.listing).status() == wire::COMPLIANCE_CHECK);
    act(listing(changed.way.listing).terms().exchange(),
        "change_listing { change: APPROVE listing: '" + changed.way.listing + "' }");
    CHECK(listing(sale.way.listing).status() == wire::DELISTED);
    CHECK(listing(yearly).status() == wire::LISTED);
    CHECK(listing(trial).status() == wire::LISTED);
}

TEST_CASE_METHOD(SaleWorld, "the terms of calls change on one listing too", "[sell]") {
    auto change = GENERATE(as<SaleChoices>(), SaleChoices{{"call-price", "0.004:CNY"}},
                           SaleChoices{{"window", "7"}}, SaleChoices{{"route", "GET /v1/wind"}});
    const Sale sale = put_on_sale({{"api", "weather"},
                                   {"url", "http://127.0.0.1:8080"},
                                   {"route", "GET /v1/rain"},
                                   {"call-price", "0.002:CNY"}});
    CHECK(sale.listed.value().calls().per_calls() == 5);
    const std::string yearly = add_plan(sale);
    change["api"] = "weather";
    CHECK(sell(change).signed_steps == SignedSteps{"offer"});
    CHECK(sell(change).signed_steps.empty());
    CHECK(listing(yearly).status() == wire::LISTED);
}

TEST_CASE_METHOD(SaleWorld, "a named plan keeps all other terms, and lends none to the sale's own",
                 "[sell]") {
    const Sale sale = put_on_sale({{"uses", "5"}});
    wire::CreateListing wanted;
    const std::string yearly = add_plan(sale, [&](wire::CreateListing& plan) {
        plan.clear_constraints();
        plan.set_acceptance_ms_max(5 * kSaleDayMs);
        wanted = plan;
    });
    const SaleChoices change{{"listing", yearly}, {"price", "2,100.00:CNY"}};
    const auto listed = sell(change).listed.value();
    CHECK_THAT(preview, Catch::Contains(yearly) && Catch::Contains("CNY 2,100.00 for 365 d\n"));
    wanted.mutable_price()->set_amount(Amount(210'000).encode());
    wanted.set_reference(listed.reference());
    CHECK(listed.DebugString() == wanted.DebugString());
    decide();
    const Sale repeated = sell(change);
    CHECK((repeated.way.on_sale && repeated.signed_steps.empty()));
    const Sale own = sell();
    CHECK(own.way.listing == sale.way.listing);
    CHECK(own.options.price.text == "500.00:CNY");
    CHECK(own.options.uses.text == "5");
    delist(repeated.way.listing);
    check_refused(change, Code::kSaleEnded, repeated.way.listing);
}

TEST_CASE_METHOD(SaleWorld, "naming the sale's own listing is the same as naming none", "[sell]") {
    const Sale sale = put_on_sale({{"tax", "BANK:600"}});
    add_plan(sale);
    const Sale changed = sell({{"listing", sale.way.listing}, {"fee", "100"}});
    CHECK(changed.listed.value().split_size() == 3);
    const Sale later = sell();
    CHECK(later.way.listing == changed.way.listing);
    CHECK(later.options.fee.text == "100");
    files = {write_file("wind.csv", "Monday,3 m/s")};
    put_on_sale();
    check_refused({{"listing", changed.way.listing}}, Code::kBadRequest,
                  "not this seller's listing");
}

TEST_CASE_METHOD(SaleWorld, "another plan does not stand in for a listing that has ended",
                 "[sell]") {
    const Sale sale = put_on_sale();
    const std::string yearly = add_plan(sale);
    const SaleChoices change{{"price", "650.00:CNY"}};
    const bool is_plan_older = GENERATE(true, false);
    const std::string own = is_plan_older ? sell(change).way.listing : sale.way.listing;
    decide();
    delist(own);
    check_refused({{"listing", own}}, Code::kSaleEnded, "--again in place of --listing");
    check_refused({{"listing", ""}}, Code::kBadRequest, "--listing is empty");
    check_refused(change, Code::kSaleEnded, "--listing " + yearly);
    CHECK(sell().way.on_sale);
    request.party.again = true;
    CHECK(sell(change).signed_steps == SignedSteps{"offer"});
    CHECK(listing(yearly).status() == wire::LISTED);
}

TEST_CASE_METHOD(SaleWorld, "a listing that replaced the sale's own by hand is continued",
                 "[sell]") {
    const Sale sale = put_on_sale();
    delist(sale.way.listing);
    const std::string by_hand = add_plan(
        sale, [](wire::CreateListing& plan) { plan.set_licence_term_ms(90 * kSaleDayMs); });
    CHECK(sell().signed_steps.empty());
    CHECK(sell({{"uses", "3"}}).signed_steps == SignedSteps{"offer"});
    CHECK_THAT(preview, Catch::Contains(by_hand) &&
                            Catch::Contains("CNY 2,000.00 for 90 d, at most 3 uses"));
}

TEST_CASE_METHOD(SaleWorld, "a pause is shown beside other plans, and before new terms end it",
                 "[sell]") {
    const Sale sale = put_on_sale();
    add_plan(sale);
    act("OW1",
        "change_listing { change: PAUSE reason: 'a holiday' listing: '" + sale.way.listing + "' }");
    CHECK(sell().way.is_ready("unpause"));
    CHECK(sell({{"price", "650.00:CNY"}}).signed_steps == SignedSteps{"offer"});
    CHECK_THAT(preview, Catch::Contains("go on sale once they are approved"));
}

TEST_CASE_METHOD(SaleWorld, "waiting lasts until the changed listing itself is open", "[sell]") {
    add_plan(put_on_sale());
    request.waits = true;
    const auto changed = listing(sell({{"price", "650.00:CNY"}}).way.listing);
    CHECK(changed.status() == wire::LISTED);
    CHECK(changed.terms().price().amount() == Amount(65'000).encode());
}

TEST_CASE_METHOD(SaleWorld, "plans that nobody can buy are replaced one by one, and shown",
                 "[sell]") {
    const Sale sale = put_on_sale();
    const std::string yearly = add_plan(sale);
    act("OW1", "revoke_right { reason: 'a mistake' grant: '" + sale.way.grant + "' }");
    CHECK(sell().signed_steps == SignedSteps{"grant", "withdraw", "offer"});
    CHECK_THAT(preview, Catch::Contains(sale.way.listing + ", which nobody can buy"));
    decide();
    CHECK(listing(yearly).status() == wire::LISTED);
    const Sale mended = sell({{"listing", yearly}});
    CHECK(mended.signed_steps == SignedSteps{"withdraw", "offer"});
    CHECK(mended.listed.value().licence_term_ms() == 365 * kSaleDayMs);
}

TEST_CASE_METHOD(SaleWorld, "a listing that appears after the question stays as it is", "[sell]") {
    add_plan(put_on_sale());
    std::string rival;
    while_asked = [&] { rival = sell({{"price", "700.00:CNY"}}).way.listing; };
    SECTION("with other terms") {
        check_refused({{"price", "650.00:CNY"}}, Code::kListingStatus, "run this again");
    }
    SECTION("with the same terms") {
        CHECK_FALSE(sell({{"price", "700.00:CNY"}}).failure.has_value());
    }
    CHECK(listing(rival).status() == wire::COMPLIANCE_CHECK);
}

TEST_CASE_METHOD(SaleWorld, "sealing is offered for one plan, and outlives a new price", "[sell]") {
    const Sale sale = put_on_sale();
    const std::string yearly = add_plan(sale);
    CHECK(sell({{"listing", yearly}, {"sealed", "yes"}}).sealed.state == "OK");
    CHECK(sell().sealed.state == "SEALED_NOT_OFFERED");
    CHECK(sell({{"listing", yearly}, {"price", "2,100.00:CNY"}}).signed_steps ==
          SignedSteps{"offer", "sealed-offer"});
    CHECK_THAT(preview, Catch::Contains("16 KiB"));
    CHECK(sell({{"public", "yes"}}).signed_steps == SignedSteps{"public"});
    CHECK_THAT(preview, Catch::Contains("all your offers"));
}

}  // namespace
}  // namespace sanquan::trade
