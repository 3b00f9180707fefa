// Computes deadlines so that lowering a parameter does not shorten a period that is already
// running. Most deadlines are stored when their period begins, and do not need this. The others use
// the parameter's earlier values, which former_periods.cc records. Pure.
//
// Example: asset.review_periods falls from 15 working days to 5 on Wednesday 3 March. A review
// requested on 1 March keeps its 15 days, and is due at the end of 22 March. One requested on
// 4 March is due at the end of 11 March.
#pragma once

#include "contracts/core/contract.h"
#include "contracts/core/rules.h"

namespace sanquan::contracts {

// The moment at which that many periods after `from` have passed. The count is the highest value that the parameter
// has had since the business `began`. Before rules version 3 it is the present value.
TimeMs period_end(const ReadView& view, const Context& context, Parameter periods, TimeMs from,
                  TimeMs began);

inline TimeMs period_end(const ReadView& view, const Context& context, Parameter periods,
                         TimeMs from) {
    return period_end(view, context, periods, from, from);
}

}  // namespace sanquan::contracts
