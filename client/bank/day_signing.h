// Which days an import or a reconciliation signs. The ledger cannot sign a day once a later day's line is booked.
#pragma once

#include <boost/json/array.hpp>
#include <string>

#include "client/bank/clerk.h"

namespace sanquan::bank {

// The name of the memo that says how far the last import reaches.
std::string import_memo(const wire::CustodyRecord& head);

// Signs the days that the plan's lines leave behind, such as a weekend, which would otherwise stay missing for ever.
// It does nothing until the bank has signed its first day.
void sign_passed_days(Plan& plan, boost::json::array& notes, wire::CustodyRecord head,
                      const Language& language);

}  // namespace sanquan::bank
