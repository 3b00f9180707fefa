// One game from its seed, and the search for the shortest line of play that does the same harm.
#pragma once

#include "tests/game/checker.h"

namespace sanquan::game {

struct Finding {
    Harm harm;
    Line line;  // its last move does the harm
};

struct Tally {
    std::uint64_t blocks = 0;
    std::uint64_t operations = 0;
    std::uint64_t operations_tried = 0;                            // by the checker
    std::map<std::string, std::map<Code, std::uint64_t>> answers;  // by operation
};

struct Game {
    Setup setup;
    std::map<std::string, Finding> findings;  // the first of each harm
};

// A game with an upgrade begins one version earlier. The older rules did harm, so only the invariants are checked.
Game play_game(RulesVersion rules, std::uint64_t seed, Tally& tally, bool has_upgrade = false);

// Drops moves until the harm needs every one that is left.
Finding shrink(const Setup& setup, Finding finding);

}  // namespace sanquan::game
