// The keys of the records in holding.proto.
#pragma once

#include "ledger/model/state_keys.h"

namespace sanquan::keys {

inline Bytes plan(ByteView listing) { return join({"plan", listing}); }
inline Bytes private_offer(ByteView negotiation) { return join({"private-offer", negotiation}); }
inline Bytes holding(ByteView order) { return join({"holding", order}); }
inline Bytes order_account(ByteView order) { return join({"order-account", order}); }
inline Bytes priced(ByteView negotiation) { return join({"priced", negotiation}); }
inline Bytes refund(ByteView order) { return join({"refund", order}); }
// Names the order with which the buyer took its trial.
inline Bytes trial(ByteView asset, ByteView buyer) { return join({"trial", asset, buyer}); }

}  // namespace sanquan::keys
