// Goal: an alias fits only the organisation whose id or whole name it spells. Method: single entries of the register.
#include "client/support/aliases.h"

#include <boost/json/parse.hpp>

#include "tests/support/catch.h"

namespace sanquan::cli {
namespace {

TEST_CASE("an alias fits an id or a whole name", "[cli]") {
    const auto entry =
        boost::json::parse(
            R"({"id": "X-BOATS", "organisation": {"name": {"zh": "湖区轮渡", "en": "Lake Ferry"}}})")
            .as_object();
    for (const char* alias : {"boats", "lake-ferry", "湖区轮渡"}) {
        CHECK(answers_to_alias(entry, alias));
    }
    for (const char* alias : {"boat", "lake", "lake-ferry-2", "湖区"}) {
        CHECK_FALSE(answers_to_alias(entry, alias));
    }
    CHECK(id_for_alias("湖区轮渡").starts_with("X-N"));
    CHECK(id_for_alias("湖区轮渡") != id_for_alias("湖区气象"));
}

}  // namespace
}  // namespace sanquan::cli
