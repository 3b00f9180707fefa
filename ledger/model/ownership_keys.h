// Keys of the records in state_ownership.proto. They sort beside records that are secret too, so that they withhold no
// proof that a public record is absent.
#pragma once

#include "ledger/model/state_keys.h"

namespace sanquan::keys {

inline Bytes pledge(ByteView grant) { return join({"grant-pledge", grant}); }
inline Bytes source(ByteView asset) { return join({"grant-source", asset}); }
inline Bytes seller(ByteView asset, ByteView organisation) {
    return join({"grant-seller", asset, organisation});
}
inline Bytes separation(ByteView asset) { return join({"dataset-separation", asset}); }

}  // namespace sanquan::keys
