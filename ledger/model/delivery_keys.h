// The state keys of the records in delivery.proto.
#pragma once

#include "ledger/model/state_keys.h"

namespace sanquan::keys {

inline Bytes delivery_key(ByteView key_id) { return join({"delivery-key", to_hex(key_id)}); }
inline Bytes delivery_keys(ByteView organisation) { return join({"delivery-keys", organisation}); }
inline Bytes service(ByteView organisation) { return join({"service", organisation}); }
// The latest seller of the asset that ran a delivery service.
inline Bytes former_owner(ByteView asset) { return join({"former-owner", asset}); }
// The split of an order whose whole price is the fee for its first download.
inline Bytes first_fee(ByteView order) { return join({"first-fee", order}); }

}  // namespace sanquan::keys
