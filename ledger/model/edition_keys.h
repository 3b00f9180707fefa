// The keys of the records in edition.proto.
#pragma once

#include <cstdint>
#include <string>

#include "ledger/model/state_keys.h"

namespace sanquan::keys {

inline Bytes series(ByteView asset) { return join({"series", asset}); }
inline Bytes edition(ByteView asset, std::uint32_t number) {
    return join({"edition", asset, std::to_string(number)});
}
inline Bytes edition_of(ByteView asset, ByteView content) {
    return join({"edition-of", asset, to_hex(content)});
}
inline Bytes content_stopped(ByteView content) { return join({"digest-stopped", to_hex(content)}); }
// Only a subject of stops().
inline Bytes past_marks(ByteView asset, ByteView seller) {
    return join({"undeliverable", asset, seller, "marked"});
}
inline Bytes undeliverable(ByteView asset, ByteView seller) {
    return join({"undeliverable", asset, seller});
}
inline Bytes calendar(ByteView asset) { return join({"calendar", asset}); }
inline Bytes periods(ByteView asset, ByteView calendar_name, std::uint64_t page) {
    return join({"periods", asset, calendar_name, std::to_string(page)});
}
inline Bytes raw_edition(ByteView asset, ByteView content) {
    return join({"raw-edition", asset, to_hex(content)});
}

}  // namespace sanquan::keys
