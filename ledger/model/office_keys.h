// The state keys of the records in state_office.proto.
#pragma once

#include "ledger/model/state_keys.h"

namespace sanquan::keys {

inline Bytes named_officer(ByteView asset) { return join({"officer-named", asset}); }
inline Bytes franchise_end(ByteView franchise) { return join({"franchise-end", franchise}); }
inline Bytes pilot(ByteView sector) { return join({"pilot", sector}); }
// `scope` is the code of a sector or a region.
inline Bytes collected(ByteView organisation, ByteView scope) {
    return join({"collected", organisation, scope});
}

}  // namespace sanquan::keys
