// Goal: the assertions of assertions.h can fail, and show their operands. Method: each relation on both sides of its
// border, and cases that Catch2 accepts only if they fail.
#include <cstdlib>
#include <string>

#include "tests/support/catch.h"

namespace sanquan::assertions {

TEST_CASE("an assertion's relations hold exactly where the plain ones do") {
    for (const int value : {1, 2, 3}) {
        CHECK((Start() <= value == 2).holds == (value == 2));
        CHECK((Start() <= value != 2).holds == (value != 2));
        CHECK((Start() <= value < 2).holds == (value < 2));
        CHECK((Start() <= value <= 2).holds == (value <= 2));
        CHECK((Start() <= value > 2).holds == (value > 2));
        CHECK((Start() <= value >= 2).holds == (value >= 2));
    }
}

TEST_CASE("an assertion shows both operands") {
    const std::string word = "left";
    const Outcome outcome = Start() <= word == "right";
    CHECK_FALSE(outcome.holds);
    CHECK(outcome.left.show(outcome.left.value) == R"("left")");
    CHECK(outcome.right.show(outcome.right.value) == R"("right")");
}

TEST_CASE("a false CHECK fails", "[!shouldfail]") { CHECK(false); }

TEST_CASE("a true CHECK_FALSE fails", "[!shouldfail]") { CHECK_FALSE(true); }

TEST_CASE("a false REQUIRE ends its case", "[!shouldfail]") {
    REQUIRE(1 == 2);
    std::_Exit(EXIT_FAILURE);
}

TEST_CASE("an exception in an assertion fails", "[!shouldfail]") {
    CHECK(std::stoi("no number") == 0);
}

}  // namespace sanquan::assertions
