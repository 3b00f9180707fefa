// The state as admission reads it, in the intake and when a block is built or checked.
//
// Transactions ask for the same parameters, organisations and keys again and again. Each thread therefore keeps a
// ReadCache of the last state that it was asked about. A state never changes, so nothing needs invalidating.
#pragma once

#include <memory>
#include <optional>

#include "ledger/state/read_cache.h"

namespace sanquan::node {

// The view belongs to the calling thread. It is valid while `state` lives, until that thread asks about another state.
inline const ReadView& admission_view(const std::shared_ptr<const ReadView>& state) {
    // Weak, so that an idle thread keeps no old state alive. A bare address could be reused by a later state.
    thread_local std::weak_ptr<const ReadView> cached_state;
    thread_local std::optional<ReadCache> cache;
    if (cached_state.lock() != state) {
        cache.emplace(*state);
        cached_state = state;
    }
    return *cache;
}

}  // namespace sanquan::node
