// Whether any use at all could meet a list of constraints. Pure.
#pragma once

#include <optional>
#include <string>

#include "contracts/odrl/odrl.h"

namespace sanquan::contracts {

// The time for which a licence runs, and the purpose to which its order binds it.
struct LicenceScope {
    TimeMs from;
    TimeMs until;
    std::string purpose = {};  // empty: any
};

// For constraints that check_constraints() has passed: kRightUnusable, kRightOutOfTime.
Verdict require_some_use(const Constraints& constraints, const LicenceScope& scope);

// The least that one use costs. Nothing if the constraints ask for no payment, or accept none.
std::optional<wire::Money> least_payment(const Constraints& constraints);

}  // namespace sanquan::contracts
