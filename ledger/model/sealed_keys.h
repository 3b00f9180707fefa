// The state key of the record in sealed.proto.
#pragma once

#include "ledger/model/state_keys.h"

namespace sanquan::keys {

inline Bytes sealed_order(ByteView order) { return join({"sealed-order", order}); }

}  // namespace sanquan::keys
