// Names a block so that a follower can tell it from another block at the same height, as a restored ledger has them.
#pragma once

#include <string>

#include "ledger/base/limits.h"
#include "ledger/codec/block.pb.h"
#include "ledger/codec/canonical.h"
#include "ledger/model/block.h"

namespace sanquan::node {

// grammar: position = height "-" time_ms "-" header digest
inline Result<std::string> block_position(const Chain& chain, Height height,
                                          const wire::Block& block) {
    SANQUAN_TRY_ASSIGN(const auto header,
                       decode<wire::BlockHeader>(block.header(), limits::kFrameBytesMax));
    return std::to_string(height.value) + '-' + std::to_string(header.time_ms()) + '-' +
           block_digest(chain, block.header()).hex();
}

}  // namespace sanquan::node
