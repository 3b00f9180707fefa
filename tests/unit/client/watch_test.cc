// Goal: `sanquan watch` announces each change once. Method: made-up answers at chosen times.
#include <boost/json/array.hpp>

#include "client/cli/watch/sources.h"
#include "tests/support/catch.h"

namespace sanquan::cli {
namespace {

TEST_CASE("a node is stalled only while work waits, and until it adds a block", "[watch]") {
    const Context context;
    WatchState state;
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

TEST_CASE("a task is announced when it appears and when it becomes late", "[watch]") {
    const Context context;
    WatchState state;
    const auto events_after = [&](const char* height, const char* late) {
        const boost::json::array rows(1, boost::json::object{{"id", "task"}, {"late", late}});
        const boost::json::array tables(1, boost::json::object{{"rows", rows}});
        REQUIRE(note_waiting(context, {{"height", height}, {"tables", tables}}, state));
        return state.outbox.size();
    };
    CHECK(events_after("5", "no") == 1);
    CHECK(events_after("6", "no") == 1);
    CHECK(events_after("7", "yes") == 2);
    CHECK(events_after("6", "no") == 2);
    CHECK_FALSE(note_waiting(context, {}, state));
}

}  // namespace
}  // namespace sanquan::cli
