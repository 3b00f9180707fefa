// One check for each harm. README.md says what they mean, and checker.cc names them.
#pragma once

#include "tests/game/checker.h"

namespace sanquan::game {

// check_money.cc
Check charged_more_than_signed();
Check mandate_exceeded();
Check share_too_low();
// check_calls.cc
Check calls_overcharged();
Check calls_unpaid();
// check_orders.cc
Check wrong_data_delivered();
Check seller_kept_waiting();
Check paid_for_nothing();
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
// check_trade.cc
Check asset_made_useless();
Check office_stops_for_good();
Check franchise_never_ends();
// check_property.cc
Check asset_taken();
Check asset_emptied();
Check copy_sold();
Check seller_keeps_income();
// check_safeguards.cc
Check safeguard_skipped();
Check finding_ignored();
Check withdrawal_ignored();
Check exported_unassessed();
Check no_time_to_complain();
// check_gate.cc
Check stopped_data_sold();
Check dismissed_seller_sells();
Check ended_franchise_sells();
Check free_order_binds();
Check fee_never_paid();
Check complaint_costs_time();
// check_escrow.cc
Check asset_without_data();
Check majority_pays_itself();
Check claim_skips_owner();
Check silence_decides();
Check office_seats_both_panels();
Check appeal_used_up();

// The asset whose data the move hands to somebody new, if any.
std::string asset_handed_over(const Board& board, const Move& move);
bool has_honest_majority(const Board& board, const std::string& asset);
// Hostile players leave out the moves whose every consequence is waived.
bool is_in_game(const Board& board, const Move& move);
// The holder uses its grant once, for the first action that the grant allows.
Move make_use(const Board& board, const std::string& grant);
// The order that the last move brought into that status, if any.
std::optional<wire::OrderRecord> order_entering(const Board& board, wire::OrderStatus status);
// The order that the move has delivered. Signing an agreement delivers and settles at once, and a sealed order is
// handed over when its copy is confirmed.
std::optional<wire::OrderRecord> order_delivered(const Board& board, const Move& move);
// Whether an authority signs the move.
bool is_official(const Move& move);

}  // namespace sanquan::game
