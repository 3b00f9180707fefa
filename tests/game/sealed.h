// Sealed orders in the game: real files and copies, what each side does next, and the harms that sealing must prevent.
#pragma once

#include <optional>

#include "tests/game/checker.h"
#include "tests/game/plot.h"

namespace sanquan::game {

// The way: a new file is registered, offered sealed and ordered, and some of its steps follow.
bool sell_sealed(Plot& plot);

// The next step that is peculiar to a sealed order, if there is one. A hostile side may cheat in it.
std::optional<Move> next_sealed_step(const Board& board, Dice& dice,
                                     const wire::OrderRecord& order);

Check wrong_bytes_stand();
Check key_given_away();
Check sealing_skipped();

}  // namespace sanquan::game
