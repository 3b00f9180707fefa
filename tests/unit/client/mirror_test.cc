// Goal: the mirror takes only whole blocks, and no member's text can break a COPY line. Method: scripted answers of a node.
#include <boost/json/parse.hpp>
#include <string>
#include <vector>

#include "client/cli/mirror/feed.h"
#include "tests/support/catch.h"

namespace sanquan::cli::mirror {
namespace {

constexpr const char* kThreeBlocks = R"({"stamp": {"height": "9"}, "blocks": [
    {"height": "1", "time_ms": "57599999", "changes": []},
    {"height": "2", "time_ms": "57600000", "changes": []},
    {"height": "3", "time_ms": "57600007", "changes": [], "header_digest": "c3"}]})";
constexpr const char* kFirstRows =
    R"({"header_digest": "c3", "next_cursor": "x", "tables": [{"rows": [
    {"id": "1.0.0.0", "height": "1"}, {"id": "3.0.0.0", "height": "3"}]}]})";

// "DAY:ROWS " for each block that was taken, and then the outcome.
std::string fed(std::int64_t from, const char* last_page) {
    const std::vector<const char*> answers{kThreeBlocks, kFirstRows, last_page};
    std::size_t asked = 0;
    const Feed feed{[&](const std::string&) -> Result<boost::json::object> {
        return boost::json::parse(answers.at(asked++)).as_object();
    }};
    std::string taken;
    const auto head = feed.read(from, [&](const BlockCopy& block) {
        taken.append(block.day.substr(8))
            .append(":")
            .append(std::to_string(block.rows))
            .append(" ");
        return Status();
    });
    return taken + (head ? std::to_string(*head) : std::string(text(head.error().code)));
}

TEST_CASE("mirror: a block that spans pages is taken whole or not at all") {
    CHECK(
        fed(1,
            R"({"header_digest": "c3", "tables": [{"rows": [{"id": "3.1.0.0", "height": "3"}]}]})") ==
        "01:1 02:0 02:2 9");
    CHECK(fed(0, "{}") == "BAD_ANSWER");
    for (
        const char* page :
        {R"({"header_digest": "c3"})", R"({"header_digest": "ff", "tables": [{"rows": []}]})",
         R"({"header_digest": "c3", "tables": [{"rows": [{"id": "x", "height": "2"}]}]})",
         R"({"header_digest": "c3", "tables": [{"rows": [{"id": "x", "height": "4"}]}]})",
         R"({"header_digest": "c3", "tables": [{"rows": [{"id": "x", "height": "3", "hidden": ["amount"]}]}]})"}) {
        CHECK(fed(1, page) == "01:1 02:0 BAD_ANSWER");
    }
}

TEST_CASE("mirror: control characters and endless times reach PostgreSQL as values") {
    BlockCopy block;
    REQUIRE(add_row(
        block,
        boost::json::parse(
            R"({"id": "x", "until": "18446744073709551615", "reference": "\t\r\n\\.\n\u0000"})")));
    CHECK_THAT(block.lines, Catch::Contains("\tinfinity\t"));
    CHECK_THAT(block.lines, Catch::Contains("\t\\t\\r\\n\\\\.\\n\xEF\xBF\xBD\t"));
    const std::string stored = jsonb_text(boost::json::parse(R"("\u0000 \\u0000")"));
    CHECK(stored == "\"\\ufffd \\\\u0000\"");
}

}  // namespace
}  // namespace sanquan::cli::mirror
