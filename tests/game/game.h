// One game from its seed, and the search for the shortest line of play that does the same harm.
#pragma once

#include "tests/game/checker.h"
#include "tests/game/goals.h"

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
    WaysTaken ways;
};

struct Game {
    Setup setup;
    std::map<std::string, Finding> findings;  // the first of each title
    Line line;                                // the moves that were accepted
};

struct Terms {
    RulesVersion rules = kNewestRules;
    std::set<std::string> harms = harms_under(rules);
    bool has_upgrade = false;  // the game begins one version earlier
    std::string unwaived;
};

Game play_game(const Terms& terms, std::uint64_t seed, Tally& tally);

// Drops moves until the harm needs every one that is left.
Finding shrink(const Setup& setup, Finding finding);

}  // namespace sanquan::game
