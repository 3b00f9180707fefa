// Goal: a package lists each row once, and says how its file is read. Method: lists of editions, and small files.
#include <boost/json/serialize.hpp>
#include <cstdint>
#include <string>
#include <vector>

#include "client/support/answer.h"
#include "client/support/write_file.h"
#include "client/trade/buy/package_resource.h"
#include "client/trade/edition_rows.h"
#include "tests/support/catch.h"
#include "tests/unit/client/temporary_folder.h"

namespace sanquan::trade {
namespace {

using PartNumbers = std::vector<std::uint64_t>;

TEST_CASE("package: a late correction of an old full export does not replace the newer one") {
    using enum EditionRows;
    TableParts parts{{1, {1, kReplace, 10}},
                     {2, {2, kUnstated, 20}},
                     {3, {3, kAdd, 30}},
                     {4, {1, kUnstated, 10}},
                     {5, {3, kUnstated, 30}}};
    CHECK(inherit_rows(parts) == kReplace);
    CHECK(choose_table_parts(parts) == PartNumbers{2, 5});
    CHECK(parts.at(3).left_out == "corrected");
    CHECK(parts.at(4).left_out == "replaced");
}

TEST_CASE("package: only the later of two runs counts") {
    using enum EditionRows;
    TableParts parts{{1, {1, kUnstated, 10, "north"}},
                     {2, {2, kUnstated, 10, "south"}},
                     {3, {3, kUnstated, 10, "north"}}};
    CHECK(choose_table_parts(parts) == PartNumbers{2, 3});
    CHECK(names_one_period("2027-01-04", 86'400'000, 0));
    CHECK_FALSE(names_one_period("2027-01-04", 3'600'000, 0));
    CHECK_FALSE(names_one_period("2027-01-04", 0, 0));
}

TEST_CASE("package: files without an inspection get their layout, and one type for each column") {
    const TemporaryFolder folder;
    boost::json::array resources;
    for (const char* content : {"\ncode;rain_mm\n53;1\n54;2\n", "code,rain_mm\n007,1.5\n008,2\n"}) {
        REQUIRE(replace_file(folder.path / "night", content));
        resources.emplace_back(load_package_resource({}, {}, folder.path / "night").value());
    }
    unify_resource_types(resources);
    const auto& first = resources.front().as_object();
    CHECK(boost::json::serialize(first.at("dialect")) ==
          R"({"delimiter":";","header":true,"headerRows":[2]})");
    const auto fields = member_objects(first, "schema.fields");
    CHECK(member_text(fields.at(0), "type") == "string");
    CHECK(member_text(fields.at(1), "type") == "number");
}

}  // namespace
}  // namespace sanquan::trade
