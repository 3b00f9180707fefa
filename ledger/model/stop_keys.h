// The state keys of the postcondition for stops (state_stop.proto). A subject is itself a state key.
#pragma once

#include <cstddef>

#include "ledger/base/limits.h"
#include "ledger/model/state_keys.h"

namespace sanquan::keys {

// Without a signer, the case covers the stops of every office.
inline Bytes stop_case(ByteView subject, ByteView topic, ByteView signer = {}) {
    return join({"stop-case", subject, topic, signer.empty() ? "-" : signer});
}
// One party's latest appeal in a case. An empty party gives the prefix of all of them.
inline Bytes stop_appeal(ByteView case_key, ByteView party) {
    // BOUND: with the longest names everywhere, the end of the signer's name would not fit into a key.
    constexpr std::size_t kCaseBytesMax =
        limits::kStateKeyBytesMax - limits::kIdentifierBytesMax - ByteView("stop-appeal//").size();
    return join({"stop-appeal", case_key.substr(case_key.find('/') + 1, kCaseBytesMax), party});
}
inline Bytes revocation(ByteView subject) { return join({"revocation", subject}); }
inline Bytes data_stops(ByteView subject) { return join({"data-stops", subject}); }
inline Bytes paid_clock(ByteView asset) { return join({"clock", asset}); }
inline Bytes stop_watch(ByteView subject) { return join({"stop-watch", subject}); }
// The same key as stop_watch(organisation(id)), made in one step, because every sale reads it.
inline Bytes organisation_stop_watch(ByteView id) {
    return join({"stop-watch", "organisation", id});
}

}  // namespace sanquan::keys
