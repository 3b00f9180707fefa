// The checker asks after each block whether docs/GUARANTEES.md still holds for every honest player.
//
// It shares no code with the rules and asks the same under every version. It never assumes that an honest player has
// acted: where a remedy exists, it tries the remedy. A shortened line of play is therefore judged as fairly as the whole.
#pragma once

#include "tests/game/board.h"

namespace sanquan::game {

struct Harm {
    std::string name;
    std::string what;
};
using Harms = std::vector<Harm>;

// Looks at the board after an accepted move, and says what harm it sees, if any. It may remember earlier moves.
using Check = std::function<std::string(Board& board, const Move& move)>;

constexpr const char* kInvariantBroken = "invariant-broken";

std::set<std::string> all_harms();
// Those that the game must find under rules version 1.
std::set<std::string> known_harms();

class Checker {
  public:
    // Looks for every harm, or for the one that is named.
    explicit Checker(Board& board, const std::string& only = "");

    // Call this after every move, with the answer that it got.
    Harms judge(const Move& move, Code answer);

  private:
    Board& board_;
    std::map<std::string, Check> checks_;
    bool watches_invariants_;
};

}  // namespace sanquan::game
