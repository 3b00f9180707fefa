// The state keys of the door for stops (state_stop.proto). A subject is itself a state key.
#pragma once

#include "ledger/model/state_keys.h"

namespace sanquan::keys {

// Without a signer, the case covers the stops of every office.
inline Bytes stop_case(ByteView subject, ByteView topic, ByteView signer = {}) {
    return join({"stop-case", subject, topic, signer.empty() ? "-" : signer});
}
inline Bytes stop_watch(ByteView subject) { return join({"stop-watch", subject}); }
// The same key as stop_watch(organisation(id)), made in one step, because every sale reads it.
inline Bytes organisation_stop_watch(ByteView id) {
    return join({"stop-watch", "organisation", id});
}

}  // namespace sanquan::keys
