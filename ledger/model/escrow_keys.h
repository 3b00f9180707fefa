// The keys of the records in escrow.proto.
#pragma once

#include "ledger/model/state_keys.h"

namespace sanquan::keys {

inline Bytes deposit(ByteView order) { return join({"deposit", order}); }
inline Bytes hearing(ByteView order) { return join({"hearing", order}); }
inline Bytes sealing(ByteView listing) { return join({"sealing", listing}); }

}  // namespace sanquan::keys
