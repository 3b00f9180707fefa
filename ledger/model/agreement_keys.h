// The state keys of agreements.
#pragma once

#include "ledger/model/state_keys.h"

namespace sanquan::keys {

inline Bytes agreement(ByteView id) { return join({"agreement", id}); }
inline Bytes order_agreement(ByteView order) { return join({"order-agreement", order}); }

}  // namespace sanquan::keys
