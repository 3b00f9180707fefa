// Why a licence gives no data although its term runs. Every view of a holder asks here. Pure.
#pragma once

#include <string>

#include "contracts/core/contract.h"

namespace sanquan::reports {

// kOk if nothing bars it. The grant exists.
// SECURITY: a refusal's facts may name a person's statement, so only its code is returned.
Code licence_bar(const ReadView& view, const contracts::Context& now, const std::string& grant);

}  // namespace sanquan::reports
