// The checker asks after each block whether docs/reference/guarantees.md still holds for every honest player.
//
// It asks only what that player has lost, and shares no code with the rules. It never assumes that an honest player has
// acted: where a remedy exists, it tries the remedy. A shortened line of play is therefore judged as fairly as the whole.
// A loss that the rules allow needs a row in waivers.def.
#pragma once

#include "tests/game/board.h"

namespace sanquan::game {

struct Harm {
    std::string name;
    std::string cause;  // the operation that completed it
    std::string what;

    [[nodiscard]] std::string title() const { return name + ':' + cause; }
};
using Harms = std::vector<Harm>;

// Looks at the board after an accepted move, and says what harm it sees, if any. It may remember earlier moves.
using Check = std::function<std::string(Board& board, const Move& move)>;

constexpr const char* kInvariantBroken = "invariant-broken";

// The harms that the checker can look for under that version.
std::set<std::string> harms_under(RulesVersion rules);

class Checker {
  public:
    Checker(Board& board, const std::set<std::string>& wanted);

    // Call this after every move, with the answer that it got.
    Harms judge(const Move& move, Code answer);

  private:
    Move as_sale(Move move);

    Board& board_;
    std::map<std::string, Parties> sale_signers_;  // by order
    std::map<std::string, Check> checks_;
    bool watches_invariants_;
};

}  // namespace sanquan::game
