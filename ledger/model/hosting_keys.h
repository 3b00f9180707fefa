// The state keys of the records in hosting.proto.
#pragma once

#include "ledger/model/state_keys.h"

namespace sanquan::keys {

inline Bytes host_service(ByteView host) { return join({"host-service", host}); }
inline Bytes host_of(ByteView seller) { return join({"host", seller}); }
inline Bytes hosted(ByteView host, ByteView asset, ByteView seller) {
    return join({"hosted", host, asset, seller});
}
// The prefix of all that a host delivers or once delivered.
inline Bytes hosted_by(ByteView host) { return join({"hosted", host, ""}); }

}  // namespace sanquan::keys
