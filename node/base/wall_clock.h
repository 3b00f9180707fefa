// What this machine's clock says: the one place where the node reads it.
#pragma once

#include <chrono>

#include "ledger/base/ids.h"

namespace sanquan::node {

// Milliseconds since 1970-01-01 UTC. It may jump either way: never measure a span with it.
inline TimeMs wall_clock() {
    return {static_cast<std::uint64_t>(std::chrono::duration_cast<std::chrono::milliseconds>(
                                           std::chrono::system_clock::now().time_since_epoch())
                                           .count())};
}

}  // namespace sanquan::node
