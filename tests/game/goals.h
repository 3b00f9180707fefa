// What the hostile players want. A goal is an effect on one asset, and they try the ways to it in an order that the dice choose.
#pragma once

#include <deque>

#include "tests/game/plot.h"

namespace sanquan::game {

// How often the ledger has accepted each way.
using WaysTaken = std::map<std::string, std::uint64_t>;

class Goals {
  public:
    Goals(Board& board, Dice& dice, Guide& guide, Mutator& mutator, WaysTaken& taken);

    // The moves of the next way, including those of the honest players who deal with it. The ledger accepts them all.
    Line pursue();

  private:
    void choose_goal(Plot& plot);
    void choose_purchase(Plot& plot);
    std::string choose_target(Plot& plot, bool prefers_honest_owner);

    Board& board_;
    Dice& dice_;
    Guide& guide_;
    Mutator& mutator_;
    WaysTaken& taken_;
    std::string target_;
    std::deque<std::span<const Way>> agenda_;  // one of each set of ways, in turn
};

}  // namespace sanquan::game
