// What a sender is told about its transaction, alone or in a bundle. Runs on the gateway's threads.
#pragma once

#include <optional>

#include "node/gateway/http/problem.h"

namespace sanquan::node {

// What did not enter the pool costs a token, but for a pool that is full, which is not the sender's doing.
Answer refusal_answer(Language language, const Error& error,
                      const std::optional<TransactionId>& id);

// The outcome with its whole receipt, or the refusal. `stamped` is the json_answer of an empty object, which a bundle
// makes only once.
Answer submit_answer(Language language, const Answer& stamped,
                     const Result<TransactionOutcome>& outcome,
                     const std::optional<TransactionId>& id);

}  // namespace sanquan::node
