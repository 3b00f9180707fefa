// Goal: commands read what they know of an answer, whatever a node adds or leaves out. Method: small JSON documents.
#include "client/support/answer.h"

#include <boost/json/parse.hpp>

#include "ledger/codec/state_policy.pb.h"
#include "tests/support/catch.h"

namespace sanquan::cli {
namespace {

TEST_CASE("a path leads through objects, and what is not there is empty", "[cli]") {
    const auto answer =
        boost::json::parse(
            R"({"stamp": {"height": "7"}, "a.b": "own", "a": {"b": "inner", "c": ["x", 1]}})")
            .as_object();
    CHECK(stamp_height(answer) == 7);
    CHECK(member_text(answer, "a.b") == "own");
    CHECK(member_texts(answer, "a.c") == std::vector<std::string>{"x"});
    CHECK(member_list(answer, "a.b").empty());
    CHECK(member_object(answer, "a.c.d").empty());
}

TEST_CASE("a record may have unknown fields at any depth, but no wrong ones", "[cli]") {
    const auto later =
        boost::json::parse(
            R"({"new": 1, "signer": null, "terms": {"values": [{"name": "n", "new": []}]}})")
            .as_object();
    wire::StatementRecord record;
    REQUIRE(read_record(later, record));
    CHECK(record.terms().values(0).name() == "n");
    CHECK_FALSE(read_record({{"made_ms", "soon"}}, record));
}

}  // namespace
}  // namespace sanquan::cli
