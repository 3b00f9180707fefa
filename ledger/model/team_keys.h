// The state keys of the records in team.proto.
#pragma once

#include "ledger/model/state_keys.h"

namespace sanquan::keys {

inline Bytes team_key(ByteView key_id) { return join({"team-key", to_hex(key_id)}); }
// The organisation's team keys that are not revoked.
inline Bytes team(ByteView organisation) { return join({"team", organisation}); }
// The employees' keys that signed a draft or opened a meter.
inline Bytes team_signers(ByteView id) { return join({"team-signers", id}); }
inline Bytes commitment(ByteView organisation, ByteView name) {
    return join({"commitment", organisation, name});
}
inline Bytes recovery(ByteView organisation) { return join({"recovery", organisation}); }

}  // namespace sanquan::keys
