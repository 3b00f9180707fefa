// What a play writes as <function arguments>: the look-ups and computations that a client makes for its user.
#pragma once

#include "tests/referee/players/playbook.h"
#include "tests/referee/players/world_ledger.h"

namespace sanquan::referee::players {

// Thrown for a record that does not exist. The line then counts as refused.
struct NoRecord {};

std::string evaluate(const WorldLedger& ledger, const std::string& function, const Texts& given);

}  // namespace sanquan::referee::players
