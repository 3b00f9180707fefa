// A pilot sector applies with an implementation plan, and its approval cites the application.
#pragma once

#include "contracts/postconditions/write_set.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::contracts::office {

// A new `pilot-application` names a code that could be approved: kBadSectorCode, kSectorExists.
Verdict guard_pilot_application(WriteSet& writes, const wire::StatementRecord& statement);

// kCitationInvalid, and kStatementMissing where pilot.plan_required is 1.
Verdict guard_pilot(WriteSet& writes, const Written<wire::SectorRecord>& sector);

}  // namespace sanquan::contracts::office
