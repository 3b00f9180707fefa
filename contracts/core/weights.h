// What an operation weighs under a rules version: in a block, and for the reads of its requirements.
//
// The limit of a transaction counts the first weights (ledger/model/weight.h) under every version, because clients fill
// their batches by those.
#pragma once

#include <cstddef>

#include "contracts/core/versions.h"
#include "ledger/model/transaction.h"
#include "ledger/model/weight.h"

namespace sanquan::contracts {

inline std::size_t weight_under(RulesVersion rules, const wire::Operation& operation) {
    return weight_of(operation) - (has(rules, Change::kLighterLicences) ? relief_of(operation) : 0);
}

inline std::size_t weight_under(RulesVersion rules, const Transaction& transaction) {
    return transaction.weight - (has(rules, Change::kLighterLicences) ? transaction.relief : 0);
}

}  // namespace sanquan::contracts
