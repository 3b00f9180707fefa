// Writes a line of play in the grammar of tests/unit/contracts/script.h.
#pragma once

#include "tests/game/game.h"

namespace sanquan::game {

// A story that passes as it stands. To make it a test of a mended rule, write the right refusal into it.
std::string make_table(const Setup& setup, const Finding& finding);

}  // namespace sanquan::game
