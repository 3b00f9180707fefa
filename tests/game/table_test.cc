// What the game prints is a table that the contract tests can run. The test shrinks real findings and runs their tables.
#include "tests/game/table.h"

#include <fstream>

#include "tests/support/catch.h"
#include "tests/unit/contracts/words.h"

namespace sanquan::game {

TEST_CASE("A finding shrinks to a short table that passes", "[game]") {
    const std::string harm =
        GENERATE("bought-something-else", "voucher-withheld", "company-impersonated");
    Terms terms;
    terms.rules = kFirstRules;
    terms.harms = {harm};
    Tally tally;
    Game game;
    for (std::uint64_t seed = 1; game.findings.empty(); ++seed) {
        REQUIRE(seed < 200);
        game = play_game(terms, seed, tally);
    }
    const Finding& found = game.findings.begin()->second;
    const Finding shortest = shrink(game.setup, found);
    CHECK(shortest.harm.name == harm);
    CHECK(shortest.line.size() < found.line.size() / 2);

    const std::string path = harm + ".table";
    std::ofstream(path) << make_table(game.setup, shortest);
    auto words = contracts::testing::party_words();
    words.functions.merge(contracts::testing::market_words().functions);
    CHECK(contracts::testing::run_script(path, words) == std::set<std::string>{"OK"});
}

}  // namespace sanquan::game
