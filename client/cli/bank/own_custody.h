// A member's own rows of the custody report.
#pragma once

#include <boost/json/object.hpp>
#include <string>
#include <vector>

#include "client/bank/clerk.h"

namespace sanquan::cli {

struct OwnCustody {
    std::vector<boost::json::object> accounts;  // where it can pay in; never empty
    boost::json::object registered;             // its row for the first account's currency
    boost::json::object names;

    // kBadRequest if there are several.
    [[nodiscard]] Result<std::string> only_currency(const Language& language) const;
};

// kCustodyUnknown.
Result<OwnCustody> load_own_custody(const bank::Clerk& member);

}  // namespace sanquan::cli
