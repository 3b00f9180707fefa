// The guards of the door for stops. Each sees one written record.
#pragma once

#include "contracts/doors/passage.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::contracts::stop_door {

// What begins or ends a stop: statement_guard.cc and verdict_guard.cc.
Verdict guard_statement(Passage& passage, const Written<wire::StatementRecord>& written);
// Keeps an office from repeating alone what was set aside: kStopRepeated.
Verdict check_verdict_pause(const Passage& passage, ByteView case_key);
Verdict guard_review(Passage& passage, const Written<wire::ReviewRecord>& written);
Verdict guard_grading(Passage& passage, const Written<wire::AssetRecord>& written);

// What a stop forbids: trade_guard.cc.
Verdict guard_asset(Passage& passage, const Written<wire::AssetRecord>& written);
Verdict guard_grant(Passage& passage, const Written<wire::GrantRecord>& written);
Verdict guard_listing(Passage& passage, const Written<wire::ListingRecord>& written);
Verdict guard_stopped_order(Passage& passage, const Written<wire::OrderRecord>& written);

}  // namespace sanquan::contracts::stop_door
