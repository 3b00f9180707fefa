// What a sender is told when something fails after its transaction may have entered the pool.
#pragma once

#include "ledger/base/error.h"

namespace sanquan::node {

// Other validators may hold the transaction, whatever this node does with it. A sender that heard a refusal would build a new
// one, and could pay twice. Clients of every release read kTimeout as "the outcome is unknown".
inline Error outcome_unknown(const Error& cause) {
    return {Code::kTimeout,
            "the outcome is unknown, so send the same bytes again or ask by the id; cause: " +
                to_string(cause)};
}

}  // namespace sanquan::node
