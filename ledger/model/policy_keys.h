// The state keys of rule rows and statements (state_policy.proto). A subject is itself a state key.
#pragma once

#include <cstdint>
#include <string>

#include "ledger/model/state_keys.h"

namespace sanquan::keys {

inline Bytes rule_row(ByteView table, ByteView key) { return join({"rule", table, key}); }
inline Bytes rule_index(ByteView name) { return join({"rule-index", name}); }

inline Bytes batches(ByteView asset) { return join({"batches", asset}); }

inline Bytes statement(ByteView id) { return join({"statement", id}); }
inline Bytes statements(ByteView form, ByteView subject) {
    return join({"statements", form, subject});
}
inline Bytes statements(ByteView form, ByteView subject, ByteView key_digest) {
    return join({"statements", form, subject, to_hex(key_digest)});
}
inline Bytes statement_of(ByteView subject, ByteView id) {
    return join({"statement-of", subject, id});
}
inline Bytes statement_due(ByteView addressee, ByteView id) {
    return join({"statement-due", addressee.empty() ? "-" : addressee, id});
}
inline Bytes statement_sum(ByteView organisation, std::uint64_t year, ByteView form,
                           ByteView field) {
    return join({"statement-sum", organisation, std::to_string(year), form, field});
}

}  // namespace sanquan::keys
