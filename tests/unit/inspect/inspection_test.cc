// Inspections count right. The inputs are a table that the console's tests read too.
#include "client/inspect/inspection.h"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include "client/inspect/differences.h"
#include "client/inspect/inspection_text.h"
#include "client/inspect/scan/table_counts.h"
#include "client/inspect/table_names.h"
#include "client/support/answer.h"
#include "client/support/base64.h"
#include "client/support/read_file.h"
#include "tests/support/catch.h"
#include "tests/support/path_in_tree.h"

namespace sanquan::inspect {
namespace {

bool has_expected_members(const boost::json::value& found, const boost::json::value& expected) {
    if (found.is_object() && expected.is_object()) {
        return std::ranges::all_of(expected.get_object(), [&](const auto& member) {
            return found.get_object().contains(member.key()) &&
                   has_expected_members(found.at(member.key()), member.value());
        });
    }
    return found.is_array() && expected.is_array()
               ? std::ranges::equal(found.get_array(), expected.get_array(), has_expected_members)
               : found == expected;
}

TEST_CASE("each shared input gives its inspection, which survives JSON") {
    const auto inputs = boost::json::parse(
        *read_whole_file(path_in_tree("tests/vectors/inspections.json"), 1U << 20U));
    for (const auto& entry : inputs.as_array()) {
        const auto& input = entry.as_object();
        const Inspection result =
            inspect_bytes(input.contains("text") ? member_text(input, "text")
                                                 : *from_base64(member_text(input, "base64")));
        const std::string json = boost::json::serialize(to_json(result));
        INFO(member_text(input, "name") + ": " + json);
        CHECK(has_expected_members(to_json(result), input.at("expect")));
        CHECK((*inspection_from_json(boost::json::parse(json)) == result));
    }
}

TEST_CASE("a result without its tables' names is checkable exactly if a buyer accepts it") {
    Inspection file = inspect_bytes("day,level,phone\n1,2,3\n");
    CHECK((without_table_names(file) == file));
    file.sheets = {{"张测一.csv", 1}, {"李测二.csv", 1}};
    file.columns.at(0).sheet = "张测一.csv";
    file.columns.at(1).sheet = file.columns.at(2).sheet = "李测二.csv";
    for (const unsigned identifiers : {0U, 1U}) {
        file.columns.at(2).identifiers = identifiers;
        const Inspection listed = without_table_names(file);
        CHECK(boost::json::serialize(to_json(listed)).find("测") == std::string::npos);
        CHECK(listed.identifiers() == identifiers);
        CHECK(is_checkable_without_names(file) == (identifiers == 0));
        CHECK(differences({}, listed, file, 3 - identifiers).empty() == (identifiers == 0));
    }
}

TEST_CASE("an identifier never becomes a column's name") {
    const Inspection result =
        inspect_bytes(R"([{"day":1,"13912345678":2},{"day":2,"li@example.cn":3}])");
    const std::string json = boost::json::serialize(to_json(result));
    CHECK(result.identifiers() == 2);
    CHECK(json.find("1391234") == std::string::npos);
    CHECK(json.find('@') == std::string::npos);
}

TEST_CASE("repeated rows are exact while they fit, and estimated beyond") {
    for (const std::uint64_t different : {3'000U, 100'000U}) {
        RepeatCounter counter(4'096);
        for (std::uint64_t i = 0; i < 3 * different; ++i) {
            counter.add(chain_hash(0, i % different));
        }
        CHECK(counter.is_estimated() == (different > 4'096));
        const std::uint64_t slack = counter.is_estimated() ? different / 5 : 0;
        CHECK(counter.count() >= 2 * different - slack);
        CHECK(counter.count() <= 2 * different + slack);
    }
}

TEST_CASE("a Table Schema carries descriptions, and a faulty one is refused") {
    Inspection result = inspect_bytes("day,rain\n2026-01-01,1.5\n");
    const auto schema = columns_of_schema(boost::json::parse(
        R"({"fields":[{"name":"rain","description":"mm"},{"name":"since","type":"year"}]})"));
    CHECK((describe_columns(result, *schema) == std::vector<std::string>{"since"}));
    CHECK(result.columns.at(1).description == "mm");
    CHECK((*columns_of_schema(table_schema(result.columns)) == result.columns));
    for (const char* faulty :
         {"[]", R"({"fields":[1]})", R"({"fields":[{"name":"a"},{"name":"a"}]})",
          R"({"fields":[{"name":"a","type":"float"}]})"}) {
        CHECK(!columns_of_schema(boost::json::parse(faulty)).has_value());
    }
}

TEST_CASE("an inspection is printed in aligned columns") {
    const Inspection result = inspect_bytes("n,电话\n1,13912345678\n2,\n");
    CHECK(summary_text({}, result) == "2 rows, 2 columns, 26 bytes");
    CHECK(columns_text({}, result) ==
          "  column  type     empty    identifiers\n"
          "  n       integer  0\n"
          "  电话    string   1 (50%)  1 mobile number\n");
    CHECK(count_text(1'005'000) == "1,005,000");
}

}  // namespace
}  // namespace sanquan::inspect
