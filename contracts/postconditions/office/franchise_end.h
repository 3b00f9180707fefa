// A franchise ends with the company's role. The company surrenders it, or an authority revokes it on a finding and the
// leading group ratifies that.
//
// The franchise's term is cut short, so everything else happens as when it expires: the operation rights that rest on
// it end, paid licences go on, and the sector can be tendered again.
#pragma once

#include <string_view>

#include "contracts/postconditions/write_set.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::contracts::office {

// The company has just lost its role in the sector: kSignatureRequired, kStatementMissing.
Verdict end_franchises(WriteSet& writes, std::string_view company, std::string_view sector);

// These two refuse at once what the last vote could not enact.
Verdict guard_revocation_decision(WriteSet& writes, const wire::StatementRecord& statement);
Verdict guard_revocation_proposal(WriteSet& writes, const Written<wire::ProposalRecord>& proposal);

}  // namespace sanquan::contracts::office
