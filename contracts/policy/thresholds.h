// Compares a price in any currency with an amount in yuan, by the list price-threshold (docs/reference/forms.md).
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
