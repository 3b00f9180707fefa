// Whether a sample or an open file may be downloaded before rules version 4. Later versions ask the
// gate. Pure.
#pragma once

#include "contracts/access/access.h"
#include "contracts/core/contract.h"

namespace sanquan::contracts::questions {

Verdict may_publish_before_4(const ReadView& view, const Context& now, const AccessTerms& terms);

}  // namespace sanquan::contracts::questions
