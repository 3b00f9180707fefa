// Goal: lines never overtake what they depend on.
// Method: seeded schedules against the pairwise rule.
#include "client/cli/operations/line_order.h"

#include <catch2/catch.hpp>
#include <map>
#include <random>
#include <set>

namespace sanquan::cli {
namespace {

TEST_CASE("a line starts exactly when no earlier line conflicts with it", "[trades]") {
    std::mt19937 dice(7);
    LineOrder order;
    std::map<std::uint64_t, Claims> unfinished;
    std::set<std::uint64_t> started;
    for (std::uint64_t step = 1; step < 1'000; ++step) {
        if (unfinished.empty() || dice() % 2 == 0) {
            unfinished[step] = {{std::to_string(dice() % 6), dice() % 2 == 0},
                                {std::to_string(dice() % 6), false}};
            order.add(step, unfinished[step]);
        } else {
            const auto line =
                *std::next(started.begin(), static_cast<int>(dice() % started.size()));
            order.finish(line, false);
            started.erase(line);
            unfinished.erase(line);
        }
        while (const auto turn = order.take()) {
            started.insert(turn->line);
        }
        Claims earlier;
        for (const auto& [line, claims] : unfinished) {
            bool is_free = true;
            for (const auto& [name, changes] : claims) {
                is_free = is_free && !(earlier.contains(name) && (changes || earlier[name]));
                earlier[name] |= changes;
            }
            REQUIRE(started.contains(line) == is_free);
        }
    }
}

TEST_CASE("a line with an open outcome blocks only its followers", "[trades]") {
    LineOrder order;
    order.add(1, {{"a", true}, {"broker", false}});
    order.finish(order.take().value().line, true);
    order.add(2, {{"a", false}});
    order.add(3, {{"b", true}, {"broker", false}});
    CHECK(order.take().value().blocked_by == 1U);
    CHECK_FALSE(order.take().value().blocked_by);
}

}  // namespace
}  // namespace sanquan::cli
