// Which owners speak for all owners of an asset. Under rules version 1, every decision needs all of
// them and any one can undo it. Pure.
#pragma once

#include <cstdint>

#include "contracts/core/rules.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

// Basis points whose owners bind the others. `majority` is kOwnersMajority or kDisposalMajority.
std::uint64_t deciding_share(const ReadView& view, const Context& context, Parameter majority);

// Basis points of the owners who signed and can act.
std::uint64_t signed_share(const ReadView& view, const Context& context,
                           const wire::AssetRecord& asset);

// Passes when the deciding share signed. Otherwise it names the first owner who is missing:
// kGrantorUnclaimed, kOwnerSignatureMissing, kPartyFrozen.
Verdict require_majority(const ReadView& view, const Context& context,
                         const wire::AssetRecord& asset, Parameter majority);

// Passes when the owners who did not sign are too few to decide by themselves: kMinorityBound.
Verdict require_blocking_share(const ReadView& view, const Context& context,
                               const wire::AssetRecord& asset);

}  // namespace sanquan::contracts
