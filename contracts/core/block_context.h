// Where a transaction stands: all that rules may know of the world besides the state.
#pragma once

#include "contracts/core/versions.h"
#include "ledger/base/ids.h"
#include "ledger/model/chain.h"

namespace sanquan::contracts {

struct BlockContext {
    const Chain& chain;
    Height height;
    TimeMs time;
    RulesVersion rules;
    bool is_restart = false;  // the leading group makes this block final, not a quorum (restart.h)

    [[nodiscard]] bool has(Change change) const { return contracts::has(rules, change); }
};

// The context of a block on the state `parent`, under the rules that this state sets for its height.
inline BlockContext block_on(const ReadView& parent, const Chain& chain, Height height, TimeMs time,
                             bool is_restart = false) {
    return {chain, height, time, rules_at(parent, height), is_restart};
}

}  // namespace sanquan::contracts
