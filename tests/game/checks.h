// One check for each harm. README.md says what they mean, and checker.cc names them.
#pragma once

#include "tests/game/checker.h"

namespace sanquan::game {

// check_money.cc
Check charged_more_than_signed();
Check mandate_exceeded();
Check share_too_low();
// check_orders.cc
Check wrong_data_delivered();
Check seller_kept_waiting();
Check money_stuck();
Check paid_for_nothing();
Check paid_time_lost();
Check voucher_withheld();
// check_rights.cc
Check bought_something_else();
Check seller_keeps_right();
Check verdict_evaded();
Check name_held_hostage();
Check company_impersonated();
Check memory_filled();
// check_stops.cc
Check office_decides_alone();
Check stranger_stops_use();
Check minority_blocks();
Check operator_blocks();
Check franchise_reaches_over();

// The holder uses its grant once, for the first action that the grant allows.
Move make_use(const Board& board, const std::string& grant);
// The order that the last move brought into that status, if any.
std::optional<wire::OrderRecord> order_entering(const Board& board, wire::OrderStatus status);
// The order that the move has delivered. Signing an agreement delivers and settles at once.
std::optional<wire::OrderRecord> order_delivered(const Board& board, const Move& move);
// The owners appeal, and honest offices decide for them as soon as they may.
Line make_remedy(const Board& board, const std::string& asset);
// Whether an authority signs the move.
bool is_official(const Move& move);

}  // namespace sanquan::game
