// The moves of paid calls. Each buyer has one meter key, which the game derives from its name.
#pragma once

#include "ledger/codec/calls.pb.h"
#include "tests/game/board.h"
#include "tests/game/dice.h"

namespace sanquan::game {

constexpr RulesVersion kFirstRulesWithCalls = 3;

// Turns the listing into one of calls, which have no price yet.
wire::CallOffer& add_call_offer(Move& listing);
// A listing of calls, mostly priced per call and sometimes as a package.
Move make_call_listing(const Board& board, Dice& dice, const std::string& right);
Move make_meter(const Board& board, const std::string& order, std::uint64_t calls);
// The buyer has signed for `total` calls.
Move make_claim(const Board& board, const wire::MeterRecord& meter, std::uint64_t calls,
                std::uint64_t total);

wire::MeterRecord meter_on(const Board& board, const std::string& id);
wire::CallOffer call_offer_on(const Board& board, const std::string& listing);
// Computed apart from the rules.
std::uint64_t fen_for_calls(const wire::CallOffer& offer, std::uint64_t calls);

}  // namespace sanquan::game
