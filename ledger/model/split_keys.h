// Keys of the records in split.proto.
#pragma once

#include "ledger/model/state_keys.h"

namespace sanquan::keys {

inline Bytes listing_split(ByteView listing) { return join({"listing-split", listing}); }
inline Bytes meter_split(ByteView meter) { return join({"meter-split", meter}); }
inline Bytes owner_changes(ByteView asset) { return join({"grant-owners", asset}); }
inline Bytes promise(ByteView grant) { return join({"revenue-promise", grant}); }
inline Bytes pact(ByteView asset) { return join({"revenue-pact", asset}); }
inline Bytes order_sale(ByteView order) { return join({"order-sale", order}); }
inline Bytes order_reserve(ByteView content, ByteView first_owner) {
    return join({"order-reserve", to_hex(content), first_owner});
}
inline Bytes succession(ByteView asset) { return join({"succession", asset}); }
// An empty `sample` stands for the open channel.
inline Bytes price_waiver(ByteView asset, ByteView sample) {
    return join({"price-waiver", asset, sample.empty() ? std::string("open") : to_hex(sample)});
}

}  // namespace sanquan::keys
