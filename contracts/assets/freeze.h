// Emergency freezes: set by one authority at once, ended by time alone unless the leading group
// ratifies.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/operations_party.pb.h"

namespace sanquan::contracts {

// The code in "asset/<code>" or "suspension/<code>"; empty for any other subject.
ByteView stopped_asset(ByteView subject);

// Three authorities freeze anything, the authority of a sector its assets; none what it sells itself: kRoleRequired.
Verdict require_freezer(const ReadView& view, const Context& context, ByteView subject);

}  // namespace sanquan::contracts
