// A lower parameter shortens no period that has begun. Most deadlines are stored when they begin. The others are worked
// out here, from the former values that the door for payments notes. Pure.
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
