// What a delivery sells before the settlement grants it.
//
// The licence of a delivered order is as good as granted: its uses count at once against every grant
// that it rests on and that limits them, and the owners neither cancel the asset meanwhile nor give an
// exclusive right to somebody else; while the licence is exclusive, nobody is given another. So nobody uses
// up, or ends, what is being paid for. Called by the market; an aggregation takes the uses of its output.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/operations_asset.pb.h"

namespace sanquan::contracts {

// Every grant that the licence would rest on, and the derivation of its asset, has as many uses left as it allows:
// kUseCountExceeded.
Verdict require_uses_left(const wire::GrantRight& licence, const ReadView& view);

// Counts all that the licence allows as used where require_uses_left() has looked.
void take_uses(const wire::GrantRight& licence, Overlay& overlay);

// At the delivery.
void reserve(const wire::GrantRight& licence, Overlay& overlay);

// At the settlement, which grants the licence.
void fulfil(const wire::GrantRight& licence, Overlay& overlay);

// At the refund of a delivered order: gives the uses back.
void release(const wire::GrantRight& licence, Overlay& overlay);

}  // namespace sanquan::contracts
