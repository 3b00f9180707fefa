// Goal: `sanquan watch` announces each change once. Method: made-up answers at chosen times.
#include <boost/json/array.hpp>

#include "client/cli/watch/commands.h"
#include "tests/support/catch.h"

namespace sanquan::cli {
namespace {

TEST_CASE("a node is stalled only while work waits, and until it adds a block", "[watch]") {
    const Context context;
    notices::WatchState state;
    std::vector<NodeState> nodes(1);
    nodes[0].answered = true;
    const auto news_at = [&](std::uint64_t seconds) {
        state.outbox.clear();
        note_health(context, nodes, TimeMs{seconds * 1'000}, state);
        return std::string(state.outbox.empty()
                               ? ""
                               : state.outbox[0].at("data").at("condition").as_string().c_str());
    };
    CHECK(news_at(0).empty());
    nodes[0].pool = 1;
    CHECK(news_at(100).empty());
    CHECK(news_at(129).empty());
    CHECK(news_at(130) == "stalled");
    nodes[0].pool = 0;
    CHECK(news_at(900).empty());
    nodes[0].height = 1;
    CHECK(news_at(901) == "well");
    nodes[0].diverged = true;
    CHECK(news_at(902) == "diverged");
}

}  // namespace
}  // namespace sanquan::cli
