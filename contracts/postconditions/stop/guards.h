// The postconditions for stops, which are measures that bar trade or use. They ensure that every
// stop can be appealed and ended, and refuse what a stop forbids.
#pragma once

#include <string_view>

#include "contracts/postconditions/write_set.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::contracts::stop_postcondition {

// What begins or ends a stop: statement_guard.cc and verdict_guard.cc.
Verdict guard_statement(WriteSet& writes, const Written<wire::StatementRecord>& written);
// Refuses if an office, acting alone, repeats an overruled verdict too soon: kStopRepeated.
Verdict check_verdict_pause(const WriteSet& writes, ByteView case_key);
Verdict guard_review(WriteSet& writes, const Written<wire::ReviewRecord>& written);
Verdict guard_grading(WriteSet& writes, const Written<wire::AssetRecord>& written);

// The stops of editions and hosts: edition_guard.cc and host_guard.cc.
Verdict guard_editions(WriteSet& writes);
Verdict guard_hosts(WriteSet& writes);

// What a stop forbids: trade_guard.cc.
Verdict guard_asset(WriteSet& writes, const Written<wire::AssetRecord>& written);
Verdict check_inherited_stops(const WriteSet& writes, std::string_view code);

// before_4_stop.cc: these checks run only before rules version 4. Later versions use gate/gate.h.
Verdict check_sale_before_4(WriteSet& writes, const Written<wire::AssetRecord>& written);
Verdict check_trade_before_4(WriteSet& writes);

}  // namespace sanquan::contracts::stop_postcondition
