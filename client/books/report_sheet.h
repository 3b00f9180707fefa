// A node's table answer as people read it: headings in one language, names, decimal money and local times.
// Workbooks and printed pages are both written from this. No I/O; any thread.
#pragma once

#include <string>
#include <vector>

#include "client/api/answers.h"
#include "client/support/language.h"
#include "ledger/display/sheet.h"
#include "ledger/display/time_text.h"

namespace sanquan::books {

// A sheet for each table. A party becomes its name, with its id in a column NAME_id. Technical columns go last.
std::vector<ReportSheet> make_sheets(const api::Tables& answer, const Language& language,
                                     Zone zone);

// The name that the answer gives an organisation, or else its id.
std::string party_name(const api::Tables& answer, const std::string& id, const Language& language);

}  // namespace sanquan::books
