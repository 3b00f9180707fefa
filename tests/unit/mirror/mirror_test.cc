// Goal: the mirror takes only whole blocks, and no member's text can break a COPY line. Method: scripted answers of a node.
#include <algorithm>
#include <boost/json/parse.hpp>
#include <string>
#include <vector>

#include "client/mirror/feed.h"
#include "ledger/base/text.h"
#include "tests/support/catch.h"
#include "tests/support/fake_answer.h"

namespace sanquan::mirror {
namespace {

constexpr const char* kThreeBlocks = R"({"stamp": {"height": "9"}, "blocks": [
    {"height": "1", "time_ms": "57599999", "changes": []},
    {"height": "2", "time_ms": "57600000", "changes": []},
    {"height": "3", "time_ms": "57600007", "changes": [], "header_digest": "c3"}]})";
constexpr const char* kFirstRows =
    R"({"header_digest": "c3", "next_cursor": "x", "tables": [{"rows": [
    {"id": "1.0.0.0", "height": "1"}, {"id": "3.0.0.0", "height": "3"}]}]})";

boost::json::object page_of(const char* text) {
    const auto page = boost::json::parse(text).as_object();
    return api::completed(page.contains("blocks") ? api::ChangePage::kShape : api::Tables::kShape,
                          page);
}

// "DAY:ROWS " for each block that was taken, and then the outcome.
std::string fed(std::int64_t from, const char* last_page) {
    const std::vector<const char*> answers{kThreeBlocks, kFirstRows, last_page};
    std::size_t asked = 0;
    const Feed feed{[&](const std::string&) -> Result<boost::json::object> {
        return page_of(answers.at(asked++));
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
            R"({"id": "x", "until": "18446744073709551615", "reference": "\t\r\n\\.\n\u0000"})")
            .as_object()));
    CHECK_THAT(block.lines, Catch::Contains("\tinfinity\t"));
    CHECK_THAT(block.lines, Catch::Contains("\t\\t\\r\\n\\\\.\\n\xEF\xBF\xBD\t"));
    const std::string stored = jsonb_text(boost::json::parse(R"("\u0000 \\u0000")"));
    CHECK(stored == "\"\\ufffd \\\\u0000\"");
}

TEST_CASE("mirror: every time before the year 10000 is a timestamp") {
    const auto line = [](const char* until) {
        BlockCopy block;
        REQUIRE(add_row(block, {{"id", "x"}, {"until", until}}));
        return block.lines;
    };
    CHECK_THAT(line("1"), Catch::Contains("\t1970-01-01T00:00:00.001+00:00\t"));
    CHECK_THAT(line("253402214400000"), Catch::Contains("\t9999-12-31T00:00:00.000+00:00\t"));
    CHECK_THAT(line("253402300799999"), Catch::Contains("\t9999-12-31T23:59:59.999+00:00\t"));
    for (const char* until : {"253402300800000", "9223372036854775807", "9223372036854775808"}) {
        CHECK_THAT(line(until), Catch::Contains("\tinfinity\t"));
    }
    const auto last = make_block_copy(
        api::fake<api::ChangePageBlocksItem>({{"height", "1"}, {"time_ms", "253402300799999"}}),
        {});
    CHECK(last.value().day == "9999-12-31");
}

TEST_CASE("mirror: no text adds a line or a column, or overflows an index") {
    std::string endless;
    for (int i = 0; i < 100'000; ++i) {
        endless += "权";
    }
    for (const char* column :
         {"transaction", "operation", "kind", "code", "subject", "asset", "sector", "sender",
          "seller", "buyer", "currency", "reference", "detail", "sources", "others", "movements"}) {
        for (const std::string& text : {std::string("\t\n\\.\r\0", 6), endless}) {
            BlockCopy block;
            REQUIRE(add_row(block, {{"id", "x"}, {column, text}}));
            INFO(column);
            CHECK(std::ranges::count(block.lines, '\t') ==
                  std::ranges::count(copy_statement(), ','));
            CHECK(block.lines.find_first_of(std::string("\n\r\0", 3)) == block.lines.size() - 1);
            CHECK(check_utf8(block.lines));
            CHECK((std::string_view(column) != "asset" || block.lines.size() < 2'000));
        }
    }
}

TEST_CASE("mirror: a page that is too large to read is asked for in smaller pieces") {
    const auto head_with_pages_of = [](const char* readable) {
        const Feed feed{[&](const std::string& target) -> Result<boost::json::object> {
            if (target.starts_with("/v1/changes")) {
                return page_of(kThreeBlocks);
            }
            if (!target.ends_with(readable)) {
                return fail(Code::kBadAnswer, "body limit exceeded");
            }
            return page_of(R"({"header_digest": "c3", "tables": [{"rows": []}]})");
        }};
        return feed.read(1, [](const BlockCopy&) { return Status(); });
    };
    CHECK(head_with_pages_of("&limit=1").value() == 9);
    CHECK(head_with_pages_of("none").error().code == Code::kBadAnswer);
}

TEST_CASE("mirror: a node that knows no editions is asked for the records that it has") {
    const Feed feed{[](const std::string& target) -> Result<boost::json::object> {
        if (target.find(",edition,") != std::string::npos) {
            return fail(Code::kBadRequest, "types: 'edition' is not a record type");
        }
        return page_of(kThreeBlocks);
    }};
    CHECK(feed.head().value() == 9);
}

}  // namespace
}  // namespace sanquan::mirror
