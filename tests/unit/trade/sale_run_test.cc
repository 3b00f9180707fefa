// Goal: each choice of a seller takes effect, or is refused with its remedy. Method: whole runs on a ledger in memory.
#include <algorithm>
#include <filesystem>
#include <tuple>

#include "client/seller/storage/served_files.h"
#include "tests/support/catch.h"
#include "tests/unit/trade/sale_world.h"

namespace sanquan::trade {
namespace {

std::string split_text(const Sale& sale) {
    std::string text;
    for (const wire::SplitShare& share : sale.listed.value().split()) {
        text += fmt::format("{}:{}:{} ", wire::SplitPart_Name(share.part()), share.organisation(),
                            share.basis_points());
    }
    return text;
}

TEST_CASE_METHOD(SaleWorld, "a dry run or a no signs and remembers nothing", "[sell]") {
    request.is_dry_run = GENERATE(true, false);
    says_yes = request.is_dry_run;
    CHECK_FALSE(try_sell(first_terms()).value().is_agreed);
    CHECK(events.back() == (request.is_dry_run ? "planned" : "asked"));
    CHECK_FALSE(std::filesystem::exists(request.party.folder / "sales"));
    CHECK(sell(first_terms()).file.asset.empty());
}

TEST_CASE_METHOD(SaleWorld, "a waiting run asks once, and sits out a silent node", "[sell]") {
    while_waiting = [&] {
        decide();
        if (events.size() == 3) {
            next_read_fails = Code::kUnreachable;
        }
    };
    CHECK(put_on_sale().signed_steps ==
          SignedSteps{"register", "grant", "license", "aggregate", "process", "offer"});
    CHECK(events ==
          std::vector<std::string>{"planned", "asked", "waiting", "no contact", "waiting"});
    CHECK(sell().signed_steps.empty());
    CHECK(events.empty());
}

TEST_CASE_METHOD(SaleWorld, "a node that does not know the new asset yet is asked again",
                 "[sell]") {
    while_asked = [&] { next_read_fails = Code::kNotFound; };
    CHECK(sell(first_terms()).way.is_ready("grade"));
    next_read_fails = Code::kNotFound;
    check_refused({}, Code::kNotFound, "");
}

TEST_CASE_METHOD(SaleWorld, "a mistyped choice ends the run before it shows anything", "[sell]") {
    for (const auto& [option, typed, advice] : {std::tuple{"price", "0.00:CNY", "above zero"},
                                                {"term", "long", "90d"},
                                                {"uses", "many", "100"},
                                                {"fee", "10000", "exceed the price"},
                                                {"tax", "600", "ORGANISATION:600"},
                                                {"owners-share", "8000", "--operator"},
                                                {"level", "secret", "important"},
                                                {"until", "soon", "soon"},
                                                {"window", "5", "--api"},
                                                {"listing", "L-1", "--asset"}}) {
        const auto outcome = try_sell(first_terms({{option, typed}}));
        REQUIRE_FALSE(outcome.has_value());
        CHECK_THAT(outcome.error().context, Catch::Contains(advice));
        CHECK(events.empty());
    }
}

TEST_CASE_METHOD(SaleWorld, "data that may not be shown gets no sample, seal or shop", "[sell]") {
    check_refused(first_terms({{"sample", folder.path / files.front()}}), Code::kBadRequest,
                  "whole file");
    check_refused(first_terms({{"source", "personal"}, {"sample", write_file("head.csv", "day")}}),
                  Code::kSampleNotAllowed, "--sample");
    check_refused({{"sealed", "yes"}}, Code::kSealedNotAllowed, "--sealed");
    check_refused({{"access", "members"}, {"public", "yes"}}, Code::kBadRequest, "--access public");
}

TEST_CASE_METHOD(SaleWorld, "new terms keep the others, and a withdrawal stands", "[sell]") {
    const Sale sale =
        put_on_sale({{"fee", "300"}, {"tax", "BANK:600"}, {"uses", "5"}, {"purpose", "research"}});
    CHECK(split_text(sale) == "TAX:BANK:600 EXCHANGE_FEE:EX:300 OWNER:OW1:9100 ");
    const Sale dearer = sell({{"price", "600.00:CNY"}});
    CHECK(dearer.signed_steps == SignedSteps{"offer"});
    CHECK(dearer.listed.value().purposes(0) == "research");
    CHECK(dearer.listed.value().constraints_size() == 1);
    decide();
    delist(dearer.way.listing);
    check_refused({{"price", "550.00:CNY"}}, Code::kSaleEnded, dearer.way.listing);
    request.party.again = true;
    CHECK(sell().signed_steps == SignedSteps{"offer"});
}

TEST_CASE_METHOD(SaleWorld, "a registered declaration is repeated or refused", "[sell]") {
    const SaleChoices line{{"title", "Hail"}, {"description", "Daily"}};
    const std::string asset = put_on_sale(line).file.asset;
    CHECK_FALSE(sell(first_terms(line)).failure.has_value());
    for (const auto& [option, typed, remedy] :
         {std::tuple{"title", "Ice", "asset revise"},
          {"title-zh", "冰雹", "asset revise"},
          {"description", "Hourly", "asset revise"},
          {"access", "members", "asset revise"},
          {"source", "personal", "--source-class PERSONAL_DATA"},
          {"level", "important", "asset grade"},
          {"owner", "OW2:10000", "trade shares"},
          {"sector", "S02", "--identifier"},
          {"identifier", "ice", "--identifier"}}) {
        check_refused({{"asset", asset}, {option, typed}}, Code::kNotAsRegistered, remedy);
    }
}

TEST_CASE_METHOD(SaleWorld, "a level that an authority has raised is only reported", "[sell]") {
    const SaleChoices line = first_terms({{"level", "general"}});
    act("SA1", fmt::format("review_grading {{ asset: '{}' level: IMPORTANT evidence: '{:e<32}' }}",
                           sell(line).file.asset, ""));
    CHECK_FALSE(sell(line).failure.has_value());
    CHECK(events == std::vector<std::string>{"level"});
}

TEST_CASE_METHOD(SaleWorld, "every licence ends within the grant", "[sell]") {
    put_on_sale();
    check_refused({{"term", "3650d"}}, Code::kTermWidened, "shorter --term");
    check_refused({{"until", "+3600d"}}, Code::kTermWidened, "earlier --until");
    CHECK(sell({{"term", "1000d"}}).signed_steps == SignedSteps{"grant", "offer"});
}

TEST_CASE_METHOD(SaleWorld, "a moved file stays the same asset, and a changed one does not",
                 "[sell]") {
    const std::string asset = put_on_sale({{"salt", std::string(64, 'c')}}).file.asset;
    std::filesystem::rename(folder.path / "rain.csv", folder.path / "rain-2.csv");
    files = {"rain-2.csv"};
    const Sale moved = sell();
    CHECK(moved.file.asset == asset);
    CHECK(events == std::vector<std::string>{"moved"});
    CHECK(seller::load_served_files(request.party.folder).value().contains(moved.file));
    write_file("rain-2.csv", "changed");
    check_refused({}, Code::kNotAsRegistered, "--identifier NEW-NAME");
    CHECK(sell({{"identifier", "rain-3"}}).signed_steps == SignedSteps{"register"});
}

TEST_CASE_METHOD(SaleWorld, "one file's failure does not stop the others", "[sell]") {
    const std::string asset = sell(first_terms()).file.asset;
    act("SA1", "change_asset_status { change: REFUSE reason: 'vague' asset: '" + asset + "' }");
    files.push_back(write_file("wind.csv", "Monday,3 m/s"));
    const auto sales = try_sell(first_terms()).value().sales;
    CHECK(sales[0].conflict.value().kind == SaleConflict::Kind::kAssetEnded);
    CHECK(sales[1].signed_steps == SignedSteps{"register"});
    request.party.again = true;
    CHECK(sell().signed_steps == SignedSteps{"register"});
}

TEST_CASE_METHOD(SaleWorld, "an asset that was sold is no longer offered", "[sell]") {
    const std::string asset = put_on_sale().file.asset;
    world.balance("OW2", "CNY", 100);
    act("OW1",
        "trade_ownership { seller: 'OW1' buyer: 'OW2' price { currency: 'CNY' amount: 'd' } "
        "client_reference: 't' asset: '" +
            asset + "' }",
        {"OW2"});
    check_refused({}, Code::kAssetSold, "OW2");
}

TEST_CASE_METHOD(SaleWorld, "co-owners get one draft at a time", "[sell]") {
    const std::string draft = sell(first_terms({{"owner", "OW1:7000,OW2:3000"}})).draft;
    CHECK(sell().draft == draft);
    check_refused({{"title", "Another"}}, Code::kTermsFixed, "draft cancel");
    act("OW1", "cancel_draft { reason: 'another title' draft: '" + draft + "' }");
    check_refused({}, Code::kSaleEnded, "draft show " + draft);
    request.party.again = true;
    sign_draft(sell().draft);
    CHECK(sell().way.owners == OwnerShares{{"OW1", 7'000}, {"OW2", 3'000}});
}

TEST_CASE_METHOD(SaleWorld, "co-owners need not agree to a higher price", "[sell]") {
    request.party.also = {"OW2"};
    put_on_sale({{"owner", "OW1:7000,OW2:3000"}});
    request.party.also.clear();
    CHECK(sell({{"price", "600.00:CNY"}}).signed_steps == SignedSteps{"offer"});
    CHECK(sell({{"price", "499.99:CNY"}}).signed_steps == SignedSteps{"draft"});
}

TEST_CASE_METHOD(SaleWorld, "the owners fix the operator's grant, and the operator its listing",
                 "[sell]") {
    const std::string asset = sell(first_terms({{"operator", "PC"}})).file.asset;
    decide();
    const std::string grant = sell().way.grant;
    request.party.id = "PC";
    put_on_sale({{"asset", asset}});
    check_refused({{"term", "2000d"}}, Code::kTermsFixed, "ask the owners");

    request.party.id = "OW1";
    CHECK_FALSE(sell(first_terms({{"owners-share", "6000"}})).failure.has_value());
    check_refused({{"price", "900.00:CNY"}}, Code::kTermsFixed, "right revoke");
    check_refused({{"owners-share", "8000"}}, Code::kTermsFixed, "right revoke");
    for (const auto& [option, typed] : SaleChoices{{"term", "30d"},
                                                   {"uses", "3"},
                                                   {"purpose", "research"},
                                                   {"fee", "100"},
                                                   {"until", "+9d"}}) {
        check_refused({{option, typed}}, Code::kTermsFixed, "--asset " + asset);
    }
    act("OW1", "revoke_right { reason: 'new terms' grant: '" + grant + "' }");
    CHECK(sell({{"price", "900.00:CNY"}, {"owners-share", "8000"}}).signed_steps ==
          SignedSteps{"grant"});
    request.party.id = "PC";
    CHECK(split_text(sell({{"price", "900.00:CNY"}})) == "OPERATOR:PC:2000 OWNER:OW1:8000 ");
}

SaleChoices api_terms(SaleChoices choices) {
    choices.insert({{"api", "weather"},
                    {"url", "http://127.0.0.1:8080"},
                    {"route", "GET /rain"},
                    {"call-price", "0.02:CNY"},
                    {"sector", "S01"},
                    {"term", "90d"}});
    return choices;
}

TEST_CASE_METHOD(SaleWorld, "required sealing outlasts new terms until it is undone", "[sell]") {
    CHECK(put_on_sale({{"sealed", "yes"}, {"sealed-only", "yes"}}).sealed.state == "OK");
    CHECK(sell().signed_steps.empty());
    CHECK(sell({{"price", "600.00:CNY"}}).listed.value().sealed_only());
    const Sale sale = sell({{"sealed-only", "no"}});
    CHECK_FALSE(sale.listed.value().sealed_only());
    CHECK(sale.sealed.state == "OK");
}

TEST_CASE_METHOD(SaleWorld, "required sealing waits for every owner's consent", "[sell]") {
    request.party.also = {"OW2"};
    sell(first_terms({{"owner", "OW1:7000,OW2:3000"}, {"sealed", "yes"}, {"sealed-only", "yes"}}));
    decide();
    REQUIRE(sell().listed.has_value());
    decide();
    const Sale sale = sell();
    CHECK(sale.signed_steps.empty());
    CHECK_FALSE(sale.way.on_sale);
    act("OW2",
        "make_statement { form: 'sealed-consent' subject: 'asset/" + sale.file.asset + "' }");
    CHECK(sell().way.on_sale);
}

TEST_CASE_METHOD(SaleWorld, "earlier rules refuse what they cannot keep", "[sell]") {
    request.party.has_rules_4 = false;
    for (const auto& choices :
         {first_terms({{"sealed-only", "yes"}}), api_terms({{"fee", "300"}})}) {
        const auto outcome = try_sell(choices);
        REQUIRE_FALSE(outcome.has_value());
        CHECK_THAT(outcome.error().context, Catch::Contains("rules version 4"));
    }
}

TEST_CASE_METHOD(SaleWorld, "calls pay a fee, and co-owners must agree to cheaper ones", "[sell]") {
    request.party.also = {"OW2"};
    request.waits = true;
    CHECK(split_text(sell(api_terms({{"owner", "OW1:6667,OW2:3333"}, {"fee", "300"}}))) ==
          "EXCHANGE_FEE:EX:300 OWNER:OW2:3234 OWNER:OW1:6466 ");
    CHECK_THAT(preview, Catch::Contains("32.34%"));
    request.waits = false;
    request.party.also.clear();
    CHECK(sell(api_terms({})).signed_steps.empty());
    CHECK(sell(api_terms({{"call-price", "0.025:CNY"}})).signed_steps == SignedSteps{"offer"});
    const Sale cheaper = sell(api_terms({{"call-price", "0.019:CNY"}}));
    REQUIRE(cheaper.signed_steps == SignedSteps{"draft"});
    sign_draft(cheaper.draft);
    CHECK(sell({{"api", "weather"}}).listed.value().calls().per_calls() == 10);
}

TEST_CASE_METHOD(SaleWorld, "the owners' price of a call binds their operator", "[sell]") {
    const std::string asset = sell(api_terms({{"operator", "PC"}})).file.asset;
    decide();
    CHECK(sell(api_terms({})).signed_steps == SignedSteps{"single-share", "grant"});
    check_refused(api_terms({{"call-price", "0.03:CNY"}}), Code::kTermsFixed, "right revoke");
    request.party.id = "PC";
    CHECK(sell(api_terms({{"asset", asset}})).listed.has_value());
    check_refused(api_terms({{"call-price", "0.01:CNY"}}), Code::kBelowLeastCallPrice, "");
}

}  // namespace
}  // namespace sanquan::trade
