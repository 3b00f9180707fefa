// An inspection in words, the same for sellers, offices and buyers. Names are made safe for a terminal. Any thread.
#pragma once

#include <cstdint>
#include <string>

#include "client/inspect/inspection.h"
#include "client/support/language.h"

namespace sanquan::inspect {

// "5,000"
std::string count_text(std::uint64_t count);
// "5,000 rows, 4 columns, 312 kB" or "not inspected: …", without a line end.
std::string summary_text(const Language& language, const Inspection& inspection);
// "身份证号 holds 5,000 ID numbers", without a line end.
std::string finding_text(const Language& language, const Column& column);
// A warning that names the parts which were not searched in full, without a line end. Empty if there are none.
std::string unread_text(const Language& language, const Inspection& inspection);
// The table of columns, in whole lines that are indented by two spaces.
std::string columns_text(const Language& language, const Inspection& inspection);
// The summary, the table and a line about identifiers, in whole lines.
std::string inspection_text(const Language& language, const Inspection& inspection);

}  // namespace sanquan::inspect
