// The keys of the records in state_payment.proto.
#pragma once

#include "ledger/model/state_keys.h"

namespace sanquan::keys {

inline Bytes complaint_time(ByteView order) { return join({"complaint-time", order}); }
inline Bytes former_periods() { return "former-periods/all"; }
inline Bytes holds(ByteView asset) { return join({"holds", asset}); }
inline Bytes trades(Height height) { return join({"trades", std::to_string(height.value)}); }

}  // namespace sanquan::keys
