// Nobody is an asset's responsible officer unasked. An owner counts as having accepted; anybody else signs.
//
// An officer that has not signed stays out of the asset's record, so every rule and view treats it as a stranger.
#pragma once

#include "contracts/postconditions/write_set.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::contracts::office {

// A registration is always accepted. A later change of officer may get kSignatureRequired or kPartyUnconfirmed.
Verdict guard_officer(WriteSet& writes, const Written<wire::AssetRecord>& asset);

// Carries out a new `officer-acceptance` or `officer-resignation`: kNotNamedOfficer, kOfficerIsOwner.
Verdict change_officer(WriteSet& writes, const wire::StatementRecord& statement);

}  // namespace sanquan::contracts::office
