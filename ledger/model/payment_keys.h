// The state keys of the door for payments.
#pragma once

#include "ledger/model/state_keys.h"

namespace sanquan::keys {

inline Bytes complaint_time(ByteView order) { return join({"complaint-time", order}); }
inline Bytes former_periods() { return "former-periods/all"; }
inline Bytes holds(ByteView asset) { return join({"holds", asset}); }

}  // namespace sanquan::keys
