// A member's own rows of the custody report.
#pragma once

#include <string>

#include "client/api/reports.h"
#include "client/bank/clerk.h"

namespace sanquan::cli {

struct OwnCustody {
    api::ListOfPayInRow accounts;  // where it can pay in; never empty
    api::CustomerRow registered;   // its row for the first account's currency
    api::Text names;

    // kBadRequest if there are several.
    [[nodiscard]] Result<std::string> only_currency(const Language& language) const;
};

// kCustodyUnknown.
Result<OwnCustody> load_own_custody(const bank::Clerk& member);

}  // namespace sanquan::cli
