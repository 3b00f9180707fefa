// State keys of the postcondition for content. Records: ledger/codec/state_content.proto.
#pragma once

#include <cstdint>
#include <string>

#include "ledger/model/state_keys.h"

namespace sanquan::keys {

inline Bytes content_holders(ByteView digest) { return join({"digest-holders", to_hex(digest)}); }
inline Bytes content_ties(ByteView asset) { return join({"content-ties", asset}); }
inline Bytes content_withdrawn(ByteView digest) {
    return join({"digest-withdrawn", to_hex(digest)});
}
inline Bytes content_cleared(ByteView product, ByteView digest) {
    return join({"content-cleared", product, digest.empty() ? std::string("00") : to_hex(digest)});
}
inline Bytes copy_permit(ByteView asset, ByteView digest) {
    return join({"copy-permit", asset, to_hex(digest)});
}
inline Bytes order_processing(ByteView order) { return join({"order-processing", order}); }
inline Bytes processing_tracked(ByteView asset, std::uint32_t number) {
    return join({"processing-tracked", asset, std::to_string(number)});
}

}  // namespace sanquan::keys
