// What executing operations costs, in operations, the same on every node; limits.h bounds the sum per transaction and block.
#pragma once

#include <cstddef>

#include "ledger/codec/transaction.pb.h"

namespace sanquan {

std::size_t weight_of(const wire::Operation& operation);
// How much less it weighs from rules version 4 on (contracts/core/weights.h).
std::size_t relief_of(const wire::Operation& operation);

// BOUND: the operations of a draft together. Any signature may be the last, which tries them out and then does them; so
// each counts for twice as much.
constexpr std::size_t kDraftWeightMax = 256;

// BOUND: licences in one agreement. Its signature weighs as much as ordering them all.
constexpr std::size_t kAgreementLicencesMax = 4;

}  // namespace sanquan
