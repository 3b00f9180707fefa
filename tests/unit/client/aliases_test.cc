// Goal: an alias fits only the organisation whose id or whole name it spells. Method: single entries of the register.
#include "client/support/aliases.h"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <string>

#include "client/cli/operations/document_aliases.h"
#include "tests/support/catch.h"
#include "tests/support/fake_answer.h"

namespace sanquan::cli {
namespace {

TEST_CASE("an alias fits an id or a whole name", "[cli]") {
    const auto entry = api::fake<api::OrganisationEntry>(
        boost::json::parse(
            R"({"id": "X-BOATS", "organisation": {"name": {"zh": "湖区轮渡", "en": "Lake Ferry"}}})")
            .as_object());
    for (const char* alias : {"boats", "lake-ferry", "湖区轮渡"}) {
        CHECK(answers_to_alias(entry, alias));
    }
    for (const char* alias : {"boat", "lake", "lake-ferry-2", "湖区"}) {
        CHECK_FALSE(answers_to_alias(entry, alias));
    }
    CHECK(id_for_alias("湖区轮渡").starts_with("X-N"));
    CHECK(id_for_alias("湖区轮渡") != id_for_alias("湖区气象"));
}

TEST_CASE("a document's aliases are replaced only where an organisation stands", "[cli]") {
    const IdOfAlias id_of = [](const std::string& text) {
        return text == "ferry" ? "X-FERRY" : text;
    };
    const auto replaced = [&](const char* document) {
        boost::json::value operation = boost::json::parse(document);
        REQUIRE(replace_aliases(operation, id_of));
        return boost::json::serialize(operation);
    };
    CHECK(
        replaced(
            R"({"submit_draft": {"operations": [{"issue_money": {"to": "ferry", "reference": "ferry"}}]}})") ==
        R"({"submit_draft":{"operations":[{"issue_money":{"to":"X-FERRY","reference":"ferry"}}]}})");
    CHECK(
        replaced(
            R"({"register_asset": {"owners": [{"organisation": "ferry"}], "dataset": {"publisher": "ferry"}}})") ==
        R"({"register_asset":{"owners":[{"organisation":"X-FERRY"}],"dataset":{"publisher":"ferry"}}})");
    CHECK(replaced(R"({"freeze": {"subject": "organisation/ferry"}})") ==
          R"({"freeze":{"subject":"organisation/X-FERRY"}})");
    for (const char* odd : {R"({"issue_money":"ferry"})", R"({"issue_money":{"to":7}})",
                            R"({"fly":{"to":"ferry"}})", "{}", "7"}) {
        CHECK(replaced(odd) == odd);
    }
}

}  // namespace
}  // namespace sanquan::cli
