// The state keys of the postcondition for rights.
#pragma once

#include "ledger/model/state_keys.h"

namespace sanquan::keys {

inline Bytes channel_basis(ByteView asset) { return join({"channel-basis", asset}); }
inline Bytes was_public(ByteView asset) { return join({"was-public", asset}); }
inline Bytes reserved_uses(ByteView grant) { return join({"reserved-uses", grant}); }

}  // namespace sanquan::keys
