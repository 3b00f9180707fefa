// The contracts of operations_party.proto, drafts, and the sale of ownership.
#include <array>

#include "contracts/assets/freeze.h"
#include "contracts/drafts.h"
#include "contracts/governance/governance.h"
#include "contracts/governance/nodes.h"
#include "contracts/market/ownership.h"
#include "contracts/money/mandate.h"
#include "contracts/money/money.h"
#include "contracts/parties/party.h"
#include "contracts/parties/roles.h"
#include "contracts/registry.h"
#include "contracts/tenders/tender.h"

namespace sanquan::contracts {
namespace {

using O = wire::Operation;

// clang-format off
constexpr auto kPartyContracts = std::to_array<Registration>({
    registration<RegisterOrganisation, &O::register_organisation>(O::kRegisterOrganisation),
    registration<ClaimOrganisation, &O::claim_organisation>(O::kClaimOrganisation),
    registration<AddKey, &O::add_key>(O::kAddKey),
    registration<RevokeKey, &O::revoke_key>(O::kRevokeKey),
    registration<GrantRole, &O::grant_role>(O::kGrantRole),
    registration<RevokeRole, &O::revoke_role>(O::kRevokeRole),
    registration<SetThreshold, &O::set_threshold>(O::kSetThreshold),
    registration<ApprovePilotSector, &O::approve_pilot_sector>(O::kApprovePilotSector),
    registration<SubmitProposal, &O::submit_proposal>(O::kSubmitProposal),
    registration<CastVote, &O::cast_vote>(O::kCastVote),
    registration<OpenTender, &O::open_tender>(O::kOpenTender),
    registration<SubmitBid, &O::submit_bid>(O::kSubmitBid),
    registration<RevealBid, &O::reveal_bid>(O::kRevealBid),
    registration<AwardTender, &O::award_tender>(O::kAwardTender),
    registration<CancelTender, &O::cancel_tender>(O::kCancelTender),
    registration<IssueMoney, &O::issue_money>(O::kIssueMoney),
    registration<RedeemMoney, &O::redeem_money>(O::kRedeemMoney),
    registration<GrantMandate, &O::grant_mandate>(O::kGrantMandate),
    registration<RevokeMandate, &O::revoke_mandate>(O::kRevokeMandate),
    registration<TradeOwnership, &O::trade_ownership>(O::kTradeOwnership),
    registration<Freeze, &O::freeze>(O::kFreeze),
    registration<LiftFreeze, &O::lift_freeze>(O::kLiftFreeze),
    registration<RatifyFreeze, &O::ratify_freeze>(O::kRatifyFreeze),
    registration<AddNodeKey, &O::add_node_key>(O::kAddNodeKey),
    registration<RevokeNodeKey, &O::revoke_node_key>(O::kRevokeNodeKey),
    registration<ReplaceVoteKey, &O::replace_vote_key>(O::kReplaceVoteKey),
    registration<RestartLedger, &O::restart_ledger>(O::kRestartLedger),
    registration<ReportReadiness, &O::report_readiness>(O::kReportReadiness),
    registration<ChangeNodeAddress, &O::change_node_address>(O::kChangeNodeAddress),
    registration<SubmitDraft, &O::submit_draft>(O::kSubmitDraft),
    registration<SignDraft, &O::sign_draft>(O::kSignDraft),
    registration<CancelDraft, &O::cancel_draft>(O::kCancelDraft),
});
// clang-format on

}  // namespace

std::span<const Registration> party_contracts() { return kPartyContracts; }

}  // namespace sanquan::contracts
