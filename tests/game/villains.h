// The hostile players. They see the whole state and act together, but sign only with their own keys.
#pragma once

#include "tests/game/goals.h"

namespace sanquan::game {

// An owner and its friend, and by chance the operator, the exchange and an authority.
Parties choose_villains(Dice& dice, RulesVersion rules);

class Villains {
  public:
    Villains(Board& board, Dice& dice, Guide& guide, WaysTaken& taken)
        : board_(board),
          dice_(dice),
          guide_(guide),
          mutator_(board, dice),
          goals_(board, dice, guide, mutator_, taken) {}

    // The next moves towards their goal.
    Line plot();
    // Lets the planned move pass, bends it if it is theirs, or puts one of their own in its place.
    Move interfere(Move planned, const Line& history);
    void watch(const Move& accepted) { mutator_.learn(accepted.operation); }

  private:
    Move make_own(const Line& history);
    Move aim_at_asset();
    Move aim_at_grant();
    Move aim_at_market();
    std::string anyone();

    const Board& board_;
    Dice& dice_;
    Guide& guide_;
    Mutator mutator_;
    Goals goals_;
};

}  // namespace sanquan::game
