// Compares a price in any currency with an amount in yuan (docs/reference/forms.md). The list
// `price-threshold` gives the amount of each currency that counts as 100,000 yuan. Its figures are
// set by policy and are not market rates. Other amounts follow in proportion, without rounding.
//
// Example: the list has USD 14,000. A price of USD 14,000.00 reaches a threshold of 100,000 yuan,
// and USD 13,999.99 does not. A threshold of 1,000,000 yuan is reached at USD 140,000.00.
#pragma once

#include <string_view>

#include "contracts/core/contract.h"
#include "contracts/policy/comparison.h"
#include "ledger/codec/operations_policy.pb.h"

namespace sanquan::contracts::policy {

// As compare(), for a comparison that ends with `converted`. A currency without a threshold stays unknown.
Truth compare_converted(const ReadView& view, Height height, const Comparison& comparison,
                        std::string_view value, std::string_view bound);

// Why a proposed row cannot have its threshold; empty if it can, or has none.
std::string_view threshold_mistake(const wire::RuleRow& row);

}  // namespace sanquan::contracts::policy
