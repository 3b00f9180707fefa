// The state keys of the records in calls.proto.
#pragma once

#include "ledger/model/state_keys.h"

namespace sanquan::keys {

// Deposits share the table of escrows with orders, and are told apart by this beginning of their id.
inline constexpr ByteView kMeterPrefix = "MT-";

inline Bytes call_offer(ByteView listing) { return join({"call-offer", listing}); }
inline Bytes meter(ByteView id) { return join({"meter", id}); }
inline Bytes meter_of(ByteView organisation, ByteView id) {
    return join({"meter-of", organisation, id});
}

}  // namespace sanquan::keys
