// The weight of an operation measures its cost. It limits how many operations fit into a block, and
// how many records their requirements may read. Some weights are lower from rules version 4 on.
//
// The limit for a single transaction always uses the original weights (ledger/model/weight.h),
// because clients use those to fill their batches.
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
