// The columns of a table of offers. Each field but `file` and `currency` is an option of `sanquan sell`.
#pragma once

#include <string>
#include <vector>

#include "client/import/sheets/columns.h"

namespace sanquan::imports {

// Refuses a column that it does not know, unless its heading begins with #. kBadRequest.
Result<SheetTable> find_offer_table(std::vector<Sheet> sheets, const std::string& sheet_name,
                                    const Language& language);

}  // namespace sanquan::imports
