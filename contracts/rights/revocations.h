// An office's revocation takes effect at once, but it is a stop until nobody can appeal it any more. Pure.
//
// doors/stop/revocation_guard.cc records it, and assets/revocation_stops.h undoes it.
#pragma once

#include <string_view>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_stop.pb.h"

namespace sanquan::contracts {

// The revocation of the record at `subject`, unless it is final.
Shared<wire::RevocationRecord> open_revocation(const ReadView& view, TimeMs now, ByteView subject);

// Whether the revoked grant was paid for, or carries a sold product, and can still come back. Until that is decided,
// nobody gets an exclusive right in its place.
bool keeps_its_place(const ReadView& view, const Context& context, std::string_view id,
                     const wire::GrantRecord& grant);

}  // namespace sanquan::contracts
