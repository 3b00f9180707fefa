// Goal: a seller's options survive in stored notes and in repeated commands. Method: a note and commands that are spelt out.
#include <boost/json/parse.hpp>

#include "client/cli/sell/sale_text.h"
#include "client/support/read_file.h"
#include "tests/support/catch.h"
#include "tests/unit/trade/sale_world.h"

namespace sanquan::trade {
namespace {

TEST_CASE_METHOD(SaleWorld, "an unfinished sale goes on from a note in the released form",
                 "[sell]") {
    const Sale begun = sell(first_terms({{"updates", "daily"}}));
    write_file(begun.note_file, R"({"asset":")" + begun.file.asset + R"(",
        "identifier":"rain.csv","sector":"S01","updates":"daily","purpose":"research",
        "plan":"month","price":"300.00:CNY","term":"30d","of-a-later-release":"kept",
        "plans":{"year":{"plan":"year","price":"3,000.00:CNY","term":"365d"}}})");
    decide();
    const auto sales = try_sell({}).value().sales;
    REQUIRE(sales.size() == 2);
    CHECK(sales[0].listed.value().price().amount() == Amount(30'000).encode());
    const wire::CreateListing& year = sales[1].listed.value();
    CHECK(year.price().amount() == Amount(300'000).encode());
    CHECK((year.plan().name() == "year" && year.purposes_size() == 1));

    const auto note =
        boost::json::parse(read_whole_file(begun.note_file, 4096).value()).as_object();
    CHECK(note.at("price").as_string() == "300.00:CNY");
    CHECK(note.contains("of-a-later-release"));
    CHECK_FALSE(note.contains("plans"));
}

TEST_CASE("a repeated command has the options that were given, quoted for a shell", "[sell]") {
    const Sale sale{
        "rain",
        {.asset = "A-1"},
        typed_options(
            {{"api", "rain"}, {"vat", "6% extra"}, {"public", "yes"}, {"sealed-only", "no"}})};
    CHECK(cli::operators_command(sale) ==
          "sanquan sell --api rain --vat '6% extra' --url URL --route 'GET /PATH' --asset A-1 "
          "--public");
    const std::vector<std::string> owners{"a", "b"};
    CHECK(repeated_command({"sell", "a b"}, {{"also", owners}}, "net") ==
          "sanquan --profile net sell 'a b' --also a --also b");
    CHECK(repeated_command({}, {}, ".") == "sanquan");
}

}  // namespace
}  // namespace sanquan::trade
