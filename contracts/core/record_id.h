// The id of a record that has several parts, or a digest, for the typed reads of records.h. It is joined without an allocation.
#pragma once

#include <initializer_list>

#include "ledger/state/read_view.h"

namespace sanquan::contracts {

// Text, or bytes that stand in the key as hexadecimal digits.
struct IdPart {
    explicit IdPart(ByteView text, bool in_hex = false) : bytes(text), is_hex(in_hex) {}

    ByteView bytes;
    bool is_hex;
};

inline IdPart in_hex(ByteView bytes) { return IdPart(bytes, /*in_hex=*/true); }

// The value whose id is `parts`, joined by slashes; null if there is none, or if the key would be too long.
SharedValue look_up(const ReadView& view, StateTable table, std::initializer_list<IdPart> parts);

}  // namespace sanquan::contracts
