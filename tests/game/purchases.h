// The market games. They buy in every way, change something under the buyer's feet, and go on with what was bought.
#pragma once

#include <span>

#include "tests/game/plot.h"

namespace sanquan::game {

std::span<const Way> ways_to_buy();    // ways_buying.cc
std::span<const Way> ways_to_go_on();  // ways_buying.cc
std::span<const Way> ways_to_upset();  // ways_upsets.cc

// Somebody lists the target's file, and a buyer takes the order up to its delivery.
Trial::Answer order_file(Plot& plot);
// A buyer opens a meter under a licence that costs nothing in advance.
bool buy_single_calls(Plot& plot);

}  // namespace sanquan::game
