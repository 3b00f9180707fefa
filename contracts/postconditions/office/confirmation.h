// An organisation that is not confirmed holds no office, sits on no panel and makes no statement.
// The exchange that entered it may hold its keys, and would otherwise act under several names.
#pragma once

#include <string_view>

#include "contracts/postconditions/write_set.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::contracts::office {

// kPartyUnconfirmed, as are the refusals below.
Verdict require_confirmed(const ReadView& view, std::string_view organisation);

// `role` is the role's word in its state key.
Verdict guard_appointment(WriteSet& writes, std::string_view organisation, std::string_view role);
Verdict guard_node_keeper(WriteSet& writes, const Written<wire::NodeRecord>& node);
Verdict guard_panels(WriteSet& writes, const Written<wire::DisputeRecord>& dispute);
Verdict guard_statement_signer(WriteSet& writes, const wire::StatementRecord& statement);

}  // namespace sanquan::contracts::office
