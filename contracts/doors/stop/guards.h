// The guards of the door for stops. Each sees one written record.
#pragma once

#include <string_view>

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

// The stops of editions and hosts: edition_guard.cc and host_guard.cc.
Verdict guard_editions(Passage& passage);
Verdict guard_hosts(Passage& passage);

// What a stop forbids: trade_guard.cc.
Verdict guard_asset(Passage& passage, const Written<wire::AssetRecord>& written);
Verdict check_inherited_stops(const Passage& passage, std::string_view code);

// What the gate asks now: before_4.cc.
Verdict check_sale_before_4(Passage& passage, const Written<wire::AssetRecord>& written);
Verdict check_trade_before_4(Passage& passage);

}  // namespace sanquan::contracts::stop_door
