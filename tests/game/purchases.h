// The market games. They buy in every way, change something under the buyer's feet, and go on with what was bought.
#pragma once

#include <cstdint>
#include <span>
#include <string>

#include "tests/game/plot.h"

namespace sanquan::game {

std::span<const Way> ways_to_buy();    // ways_buying.cc
std::span<const Way> ways_to_go_on();  // ways_buying.cc
std::span<const Way> ways_to_upset();  // ways_upsets.cc

// ways_series.cc: from rules version 4 on.
std::span<const Way> ways_to_subscribe();
std::span<const Way> ways_to_stay();

// A listing of the target by its owner or the operator.
Move draft_listing(Plot& plot, std::uint64_t price);
// The exchange approves the listing, and an honest or a hostile buyer orders it.
DryRun::Answer list_and_order(Plot& plot, const Move& listing, std::uint64_t first_fee = 0);
// Delivery, acceptance and settlement.
bool complete_order(Plot& plot, const std::string& id);

// Somebody lists the target's file, and a buyer takes the order up to its delivery.
DryRun::Answer order_file(Plot& plot);
// A buyer opens a meter under a licence that costs nothing in advance.
bool buy_single_calls(Plot& plot);

}  // namespace sanquan::game
