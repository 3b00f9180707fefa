// An authority's decision to revoke a franchise: the statement `franchise-revocation`, which the leading group ratifies
// by a proposal that revokes the role of platform company.
#pragma once

#include <optional>
#include <string_view>

#include "contracts/core/contract.h"
#include "ledger/codec/operations_party.pb.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::contracts {

inline constexpr std::string_view kFranchiseRevocationForm = "franchise-revocation";

// The company has a franchise, and the decision cites a finding that can end it: kRoleNotHeld, kCitationInvalid.
Verdict check_revocation_grounds(const ReadView& view, const Context& context,
                                 const wire::StatementRecord& decision);

// The newest decision in force whose signer is still an authority and whose grounds still hold.
std::optional<wire::StatementRecord> find_revocation_decision(const ReadView& view,
                                                              const Context& context,
                                                              std::string_view company,
                                                              std::string_view sector);

// Whether the sender asks the leading group to ratify its own decision.
bool proposes_own_revocation(const wire::RevokeRole& revocation, const ReadView& view,
                             const Context& context);

}  // namespace sanquan::contracts
