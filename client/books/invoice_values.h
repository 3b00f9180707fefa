// Months and invoice numbers as people type them, on the command line or into cells. Any thread.
#pragma once

#include <string>
#include <string_view>

#include "client/support/language.h"
#include "ledger/base/result.h"

namespace sanquan::books {

// "2026-12" for 2026/12, 2026年12月, 202612 or Dec 2026, and for the date that a spreadsheet made of those. kBadRequest.
Result<std::string> read_month(std::string_view typed, const Language& language);

// "2026-12" for "2027-01".
std::string month_before(const std::string& month);

// In capitals and without blanks, as the ledger takes it. kBadInvoice.
Result<std::string> read_invoice_number(std::string_view typed, const Language& language);

}  // namespace sanquan::books
