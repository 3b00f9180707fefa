// Inspections count right. The inputs are a table that the console's tests read too.
#include "client/inspect/inspection.h"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <tuple>

#include "client/inspect/declared_cells.h"
#include "client/inspect/differences.h"
#include "client/inspect/hidden_names.h"
#include "client/inspect/inspection_text.h"
#include "client/inspect/scan/table_counts.h"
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

TEST_CASE("personal data is signed without names, and can still be checked") {
    Inspection file = inspect_bytes("day,测量,phone\n1,2,13887214509\n");
    file.sheets = {{"张测一.csv", 1}, {"李测二.csv", 1}};
    file.columns.at(0).sheet = "张测一.csv";
    file.columns.at(1).sheet = file.columns.at(2).sheet = "李测二.csv";
    choose_hidden_names(file, /*is_personal=*/true, {});
    const Inspection listed = with_hidden_names(file, file.layout);
    CHECK(boost::json::serialize(to_json(listed)).find("测") == std::string::npos);
    CHECK(listed.columns.back().label() == "#2/#2");
    CHECK(needs_second_form(file));
    CHECK(differences({}, listed, file).empty());
    ++file.columns.back().identifiers;
    CHECK(differences({}, listed, file).size() == 1);
    choose_hidden_names(file, /*is_personal=*/true, file.columns);
    CHECK((file.layout.hides_tables && !file.layout.hides_columns));
}

TEST_CASE("a first row needs more than one word above numbers to be published") {
    for (const char* text : {"赵测甲,肺结核,阴性\n钱测乙,高血压,20\n",
                             "赵测甲,未检,拒测\n钱测乙,3,20\n", "ann,flu,unknown\nbob,cold,20\n"}) {
        Inspection file = inspect_bytes(text);
        choose_hidden_names(file, /*is_personal=*/false, {});
        CHECK(with_hidden_names(file, file.layout).columns.at(0).name == "#1");
    }
    for (const char* text :
         {"姓名,血压\n钱测乙,120\n", "gauge,rain_mm\nA,0\n", "Gauge,Rain,Wind\nA,0,1\n"}) {
        CHECK_FALSE(inspect_bytes(text).layout.is_doubtful);
    }
}

TEST_CASE("a file is read alike by the layout that was guessed or stated") {
    for (const auto& [text, typed, rows] :
         {std::tuple("id\ttext\tn\n1\t\"Fine\t1\n2\tok\t1\n3\t27\"\t1\n", TypedDialect(), 3U),
          std::tuple("id\ttext\tn\n1\t\"two\nlines\"\t1\n", TypedDialect(), 1U),
          std::tuple("tags\nlake\nhill;river\n", TypedDialect(), 2U),
          std::tuple("day,mm\n1,2\n", TypedDialect{"none"}, 2U),
          std::tuple("a,b\nc,d\ne,f\ng,h\n", TypedDialect{"2-3"}, 1U),
          std::tuple("-- dump, for Linux\nCREATE TABLE t (\na int,\nb int);\n", TypedDialect(),
                     0U)}) {
        CAPTURE(text);
        const Inspection first = inspect_bytes(text, {}, {parse_dialect({}, typed).value()});
        CHECK(first.rows == rows);
        CHECK((inspect_bytes(text, {}, layout_from_json(layout_json(first.layout))) == first));
    }
    for (const char* typed : {"x", "3-1", "1-9", "500", "-1"}) {
        CHECK_FALSE(parse_dialect({}, {typed}));
    }
    CHECK(
        inspect_bytes("a,13887214509\nb,15912473068\nc,d\n", {}, {parse_dialect({}, {"2"}).value()})
            .identifiers() == 2);
}

TEST_CASE("a schema says how cells are written") {
    for (const auto& [field, cell, type] :
         {std::tuple(R"("boolean")", "1", "boolean"), std::tuple(R"("boolean")", "2", "integer"),
          std::tuple(R"("boolean","trueValues":["是"])", "是", "boolean"),
          std::tuple(R"("date","format":"%Y%m%d")", "20261201", "date"),
          std::tuple(R"("date","format":"%Y%m%d")", "20260230", "string"),
          std::tuple(R"("datetime","format":"%Y%m%d %S.%f")", "20261201 05.25", "datetime"),
          std::tuple(R"("integer")", "007", "integer"),
          std::tuple(R"("number","missingValues":["缺测"])", "缺测", "any"),
          std::tuple(R"("number","groupChar":".","decimalChar":",")", "1.200,5", "number"),
          std::tuple(R"("number","bareNumber":false)", "95%", "number")}) {
        CAPTURE(field, cell);
        const auto schema = boost::json::parse(
            std::string(R"({"fields":[{"name":"value","type":)") + field + "}]}");
        const std::string text = std::string("id\tvalue\n1\t") + cell + '\n';
        const Inspection first =
            inspect_bytes(text, {}, {.schema = cell_rules(schema.as_object())});
        CHECK(first.columns.back().type == type);
        CHECK((inspect_bytes(text, {}, first.layout) == first));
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
