// Grants and what they rest on: parents up to the owner. Internal to
// the asset contracts.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

// kNoSuchGrant.
Verdict require_grant(const ReadView& view, std::string_view grant);

struct GrantLink {
    std::string id;
    Shared<wire::GrantRecord> record;
};

// The grant, which exists, and every grant that it rests on, up to the owner's; bounded by the
// delegation depth.
std::vector<GrantLink> grant_chain(const ReadView& view, std::string_view grant);

// The grant, which exists, and the chain as above, without their constraints. Those are nearly all of what a grant can hold and
// decide nothing about whether it is in force: who looks at hundreds of grants must not pay for them.
Shared<wire::GrantRecord> peek_term(const ReadView& view, std::string_view grant);
std::vector<GrantLink> term_chain(const ReadView& view, std::string_view grant);

// What limits the uses of all grants on a derived asset together, as a link beyond the owners' own: its id is the asset's code, its
// constraints are those of the derivation. Nothing when they count no uses, or the asset is not derived.
std::optional<GrantLink> derivation_limit(const ReadView& view, const std::string& asset);

// Passes when the first of the chain is in force by itself and by those that it rests on, which are
// the rest; its asset is another question. kGrantRevoked, kGrantExpired, kGrantNotYetValid,
// kParentGrantEnded, kFranchiseRequired.
Verdict chain_in_force(const ReadView& view, const Context& context,
                       const std::vector<GrantLink>& chain);

// As above, as if `running` were the sector's exclusive franchise; empty for none.
Verdict chain_in_force(const ReadView& view, const Context& context,
                       const std::vector<GrantLink>& chain, const std::string& running);

// SECURITY: anybody can cite a grant, so a refusal names its asset only to its holder.
inline bool may_learn_asset(const Context& context, const wire::GrantRecord& grant,
                            std::string_view organisation) {
    return grant.holder() == organisation || !context.has(Change::kGrantAssetToldToHolder);
}

// The time during which a grant is in force as far as grants of its own right decide it: from when
// it was made and begins until it, or one of the same right that it rests on, ends or was revoked;
// empty when `from` >= `until`. The loss of an operation right is not counted against usage rights,
// which may survive it.
struct EffectiveTerm {
    std::uint64_t from = 0;
    std::uint64_t until = 0;
};
EffectiveTerm effective_term(const ReadView& view, std::string_view grant);
// As above, with the time that a paid licence has gained (clock.h), and without a revocation that keeps its place.
EffectiveTerm running_term(const ReadView& view, const Context& context, std::string_view grant);

inline bool overlap(const EffectiveTerm& a, const EffectiveTerm& b) {
    return a.from < a.until && b.from < b.until && a.from < b.until && b.from < a.until;
}

// True when both are of one right and share an action.
bool same_scope(const wire::GrantRecord& a, const wire::GrantRecord& b);

}  // namespace sanquan::contracts
