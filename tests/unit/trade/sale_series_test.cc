// Goal: `sell --updates` ends in a subscription that can be bought, and plans stand side by side. Method: a ledger in memory.
#include <string>
#include <tuple>

#include "client/seller/storage/kept_editions.h"
#include "client/trade/dated_name.h"
#include "client/trade/sell/listing/grant_plan.h"
#include "contracts/rights/editions/editions.h"
#include "tests/support/catch.h"
#include "tests/unit/trade/sale_world.h"

namespace sanquan::trade {
namespace {

TEST_CASE("a file's name gives its date and the name of its series", "[sell]") {
    for (const auto& [name, date, rest] : {std::tuple{"rain-2026-12-27.csv", "2026-12-27", "rain"},
                                           {"20261227_rain.csv", "2026-12-27", "rain"},
                                           {"雨量2026年1月7日.csv", "2026-01-07", "雨量"},
                                           {"2026-12.csv", "2026-12", ""},
                                           {"rain-2026-02-30.csv", "", "rain-2026-02-30"},
                                           {"gauge-202612.csv", "", "gauge-202612"}}) {
        CHECK(date_in_name(name) == date);
        CHECK(name_without_date(name) == rest);
    }
}

TEST_CASE("a series of months or quarters reads those in a file's name", "[sell]") {
    for (const auto& [name, months, date] : {std::tuple{"report-202703.csv", 1U, "2027-03"},
                                             {"report-202703.csv", 0U, ""},
                                             {"report-202713.csv", 1U, ""},
                                             {"1202703.csv", 1U, ""},
                                             {"report-2027-03-31.csv", 3U, "2027-03-31"},
                                             {"Sales March 2027.xlsx", 1U, "2027-03"},
                                             {"2027-market.csv", 1U, ""},
                                             {"gdp-2027Q1.csv", 3U, "2027-03"},
                                             {"gdp-2027Q1.csv", 1U, ""},
                                             {"q4_2026.csv", 3U, "2026-12"},
                                             {"faq4-2026.csv", 3U, ""},
                                             {"2027-Q5.csv", 3U, ""},
                                             {"2027年2季度.csv", 3U, "2027-06"},
                                             {"产值2027年第三季度.csv", 3U, "2027-09"}}) {
        CAPTURE(name);
        CHECK(period_in_name(name, months) == date);
    }
}

TEST_CASE_METHOD(SaleWorld, "a series is sold as a subscription with its first edition", "[sell]") {
    files = {write_file("rain-2027-01-07.csv", "Thursday,1 mm")};
    const Sale sale = put_on_sale({{"updates", "daily"}, {"history", "90d"}, {"plan", "month"}});
    const wire::Plan plan = sale.listed.value().plan();
    CHECK((plan.subscription() && plan.name() == "month" && plan.history_ms() == 90 * kSaleDayMs));
    const auto first = contracts::find_edition(world.state(), sale.file.asset, 1).value();
    CHECK((first.date() == "2027-01-07" && first.size() == 13));
    CHECK(contracts::series_of(world.state(), sale.file.asset)->period_ms() == kSaleDayMs);
    CHECK(sell({{"updates", "daily"}}).signed_steps.empty());
    CHECK_THAT(report, Catch::Contains("sanquan publish " + sale.file.asset));
    buy(sale);

    // Tomorrow's file with today's options must not become a second asset.
    files = {write_file("rain-2027-01-08.csv", "Friday,2 mm")};
    const Sale next = sell(first_terms({{"updates", "daily"}}));
    CHECK((next.file.asset == sale.file.asset && next.signed_steps.empty()));
    CHECK_THAT(report, Catch::Contains("next edition") && Catch::Contains("1 customer"));
}

TEST_CASE_METHOD(SaleWorld, "a series' file may be overwritten while the offices decide",
                 "[sell]") {
    const Sale first = sell(first_terms({{"updates", "daily"}, {"date", "2027-01-04"}}));
    write_file("rain.csv", "Tuesday");
    decide();
    REQUIRE(sell().listed.has_value());
    const auto edition = contracts::find_edition(world.state(), first.file.asset, 1).value();
    CHECK((edition.size() == first.size && edition.date() == "2027-01-04"));
    CHECK(
        seller::find_kept_edition(request.party.folder, first.file.asset, to_hex(first.fingerprint))
            .has_value());
}

TEST_CASE_METHOD(SaleWorld, "co-owners sign the first edition with the grant", "[sell]") {
    sign_draft(sell(first_terms({{"updates", "daily"}, {"owner", "OW1:7000,OW2:3000"}})).draft);
    sell();
    decide();
    sign_draft(sell().draft);
    const Sale sale = sell();
    CHECK((sale.signed_steps == SignedSteps{"draft"} && sale.series.has_editions));
    sign_draft(sale.draft);
    CHECK(sell().listed.value().plan().subscription());
}

TEST_CASE_METHOD(SaleWorld, "an operator lists a series, and its owner describes edition 1",
                 "[sell]") {
    const std::string asset =
        sell(first_terms({{"updates", "daily"}, {"operator", "PC"}})).file.asset;
    decide();
    CHECK(sell().signed_steps == SignedSteps{"single-share", "grant"});
    request.party.id = "PC";
    request.party.also = {"OW1"};
    CHECK(put_on_sale({{"asset", asset}}).listed.value().plan().subscription());
    request.party.id = "OW1";
    CHECK(sell().signed_steps == SignedSteps{"edition"});
}

TEST_CASE_METHOD(SaleWorld, "an asset on sale becomes a series after new reviews", "[sell]") {
    const Sale sale = put_on_sale();
    const Sale revised = sell({{"updates", "weekly"}, {"price", "300.00:CNY"}});
    CHECK(revised.signed_steps == SignedSteps{"updates"});
    CHECK((revised.way.is_ready("grade") && revised.way.is_ready("secrecy-review")));
    decide();
    const Sale listed = sell();
    CHECK(listed.signed_steps == SignedSteps{"edition", "offer"});
    CHECK(listed.listed.value().plan().subscription());
    CHECK(listed.listed.value().price().amount() == Amount(30'000).encode());
    decide();
    CHECK(listing(sale.way.listing).status() == wire::DELISTED);
    CHECK(sell().signed_steps.empty());
}

TEST_CASE_METHOD(SaleWorld, "the authority cosigns if a series would interrupt licences",
                 "[sell]") {
    buy(put_on_sale());
    CHECK(sell({{"updates", "daily"}}).signed_steps == SignedSteps{"draft"});
    CHECK_THAT(preview, Catch::Contains("1 customer") && Catch::Contains("downloads pause"));
    CHECK_THAT(report, Catch::Contains("SA1"));
}

TEST_CASE_METHOD(SaleWorld, "a new name adds a plan, and a known one changes it", "[sell]") {
    const Sale month = put_on_sale({{"updates", "daily"}, {"plan", "month"}, {"fee", "300"}});
    const SaleChoices yearly{{"plan", "year"}, {"price", "3,000.00:CNY"}, {"term", "365d"}};
    const Sale year = sell(yearly);
    CHECK((year.listed.value().plan().subscription() && year.listed.value().split_size() == 2));
    CHECK(sell(yearly).signed_steps.empty());
    const wire::CreateListing trial = sell({{"trial", "yes"}, {"term", "7d"}}).listed.value();
    CHECK((trial.plan().trial() && trial.plan().name() == "trial" && !trial.has_price()));
    decide();

    files.clear();
    const Sale dearer =
        sell({{"asset", month.file.asset}, {"plan", "year"}, {"price", "3,300.00:CNY"}});
    CHECK(dearer.chosen.replaces == year.way.listing);
    CHECK(dearer.listed.value().licence_term_ms() == 365 * kSaleDayMs);
    decide();
    CHECK(listing(year.way.listing).status() == wire::DELISTED);
    const Sale own = sell({{"asset", month.file.asset}});
    CHECK((own.way.listing == month.way.listing && own.way.on_sale && own.signed_steps.empty()));
}

TEST_CASE_METHOD(SaleWorld, "plans that are named before the approval are listed after it",
                 "[sell]") {
    sell(first_terms({{"updates", "daily"}, {"plan", "month"}}));
    sell({{"plan", "year"}, {"price", "3,000.00:CNY"}, {"term", "365d"}});
    decide();
    const auto sales = try_sell({}).value().sales;
    REQUIRE(sales.size() == 2);
    CHECK(sales[0].listed.value().licence_term_ms() == 90 * kSaleDayMs);
    CHECK(sales[1].listed.value().plan().name() == "year");
    CHECK(try_sell({}).value().sales.size() == 1);
}

TEST_CASE_METHOD(SaleWorld, "options of a series are checked before anything is signed", "[sell]") {
    for (const auto& [choices, advice] :
         {std::pair{SaleChoices{{"updates", "often"}}, "daily"},
          {{{"updates", "never"}}, "irregular"},
          {{{"updates", "daily"}, {"history", "old"}}, "90d | all"},
          {{{"updates", "daily"}, {"date", "2027-02-30"}}, "2027-01-31"},
          {{{"updates", "daily"}, {"uses", "3"}}, "--uses"},
          {{{"plan", "two\nlines"}}, "64 bytes"}}) {
        const auto outcome = try_sell(first_terms(choices));
        REQUIRE_FALSE(outcome.has_value());
        CHECK_THAT(outcome.error().context, Catch::Contains(advice));
    }
    CHECK_THAT(try_sell({{"plan", "year"}}).error().context, Catch::Contains("--asset CODE"));
    check_refused(first_terms({{"history", "all"}}), Code::kPlanTerms, "--updates daily");
    put_on_sale({{"updates", "daily"}});
    check_refused({{"uses", "3"}}, Code::kPlanTerms, "--plan NEW-NAME");
    request.party.has_rules_4 = false;
    CHECK_THAT(try_sell({{"plan", "year"}}).error().context, Catch::Contains("rules version 4"));
}

}  // namespace
}  // namespace sanquan::trade
