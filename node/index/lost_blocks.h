// Tells a node that lacks only lost blocks from one that can refer to an archive.
#pragma once

#include "node/ledger_service.h"

namespace sanquan::node {

// Whether this node lacks blocks, and the ledger records all of them as lost.
inline bool lacks_only_lost_blocks(const HistoryStatus& history) {
    return history.whole_from.value > 1 && history.whole_from <= history.lost_before;
}

}  // namespace sanquan::node
