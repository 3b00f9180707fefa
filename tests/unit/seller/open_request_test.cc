// Goal: a visitor's address and headers mean what RFC 9110 says, and a preview stays small and well-formed.
// Method: tables of requests, and tables made in memory.
#include "client/seller/delivery/open_request.h"

#include <boost/json/serialize.hpp>
#include <string>
#include <utility>

#include "client/seller/delivery/first_rows.h"
#include "ledger/base/text.h"
#include "tests/support/catch.h"

namespace sanquan::seller {
namespace {

std::string range_text(HeaderList headers) {
    const auto range = wanted_range({"", "GET", "/", std::move(headers)}, "\"a\"", 100);
    return range ? std::to_string(range->first) + '-' + std::to_string(range->last.value_or(99))
                 : "whole";
}

TEST_CASE("an open address passes on only its asset and edition") {
    CHECK(parse_open_request("A1/x.html?from=chat")->service_target() == "/v1/open/A1/file");
    CHECK(parse_open_request("A1/editions")->edition == 0);
    CHECK(parse_open_request("A1/editions/7/x?preview")->service_target() ==
          "/v1/open/A1/editions/7/file?preview");
    for (const char* rest : {"", "../x", "A%2F/x", "A1/../../metrics", "A1/editions/0/x",
                             "A1/editions/4294967296/x", "A1/editions/x"}) {
        INFO(rest);
        CHECK_FALSE(parse_open_request(rest).has_value());
    }
    CHECK(attachment_named("a\"\r\n") ==
          "attachment; filename=\"a%22%0D%0A\"; filename*=UTF-8''a%22%0D%0A");
}

TEST_CASE("a visitor gets one range of the edition that it has begun") {
    CHECK(range_text({{"Range", "bytes=5-9"}}) == "5-9");
    CHECK(range_text({{"Range", "bytes=-10"}}) == "90-99");
    CHECK(range_text({{"Range", "bytes=-500"}}) == "0-99");
    CHECK(range_text({{"Range", "bytes=5-"}, {"If-Range", "\"a\""}}) == "5-99");
    CHECK(range_text({{"Range", "bytes=5-"}, {"If-Range", "\"b\""}}) == "whole");
    for (const char* ignored : {"bytes=9-5", "bytes=0-1,5-6", "rows=1-2", "bytes=5", "bytes=-"}) {
        CHECK(range_text({{"Range", ignored}}) == "whole");
    }
}

TEST_CASE("a preview holds whole rows, and not many") {
    CHECK(boost::json::serialize(read_first_rows("name,price\nLake,10\nHill,\nCave,1", false)) ==
          R"({"columns":["name","price"],"rows":[["Lake","10"],["Hill",""]],"more":true})");
    CHECK(read_first_rows("%PDF-1.7", true).at("columns").as_array().empty());
    std::string table = "name,price\n";
    for (int row = 0; row < 20; ++row) {
        table += std::string(191, 'x') + "石林,1\n";
    }
    CHECK_FALSE(read_first_rows(table, true).at("more").as_bool());
    const auto longer = read_first_rows(table + "Cave,1\n", true);
    CHECK(longer.at("more").as_bool());
    CHECK(longer.at("rows").as_array().size() == 20);
    CHECK(check_utf8(boost::json::serialize(longer)).has_value());
}

}  // namespace
}  // namespace sanquan::seller
