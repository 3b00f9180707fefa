// Reads revocations by an office that are not final yet. Such a revocation takes effect at once,
// but an appeal can still undo it, so it counts as a temporary stop. Pure.
//
// The postconditions on stops record it, and assets/revocation_stops.h undoes it.
#pragma once

#include <string_view>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_stop.pb.h"

namespace sanquan::contracts {

// The revocation of the record at `subject`, unless it is final.
Shared<wire::RevocationRecord> open_revocation(const ReadView& view, TimeMs now, ByteView subject);

// Whether an appeal can still restore a revoked grant that was paid for, or that a sold product
// depends on. Until that is decided, nobody gets a conflicting exclusive right.
bool keeps_its_place(const ReadView& view, const Context& context, std::string_view id,
                     const wire::GrantRecord& grant);

}  // namespace sanquan::contracts
