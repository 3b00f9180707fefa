// Reads the HTML that banks and portals export under the name .xls. libxml2 parses it, and loads nothing that it links to.
#pragma once

#include <string_view>

#include "client/import/sheets/sheet.h"

namespace sanquan::imports {

// The rows of all tables in a UTF-8 page, one below another as Excel shows them. kBadEncoding, kTooLong.
Result<Sheet> read_html_tables(std::string_view page, const Language& language);

}  // namespace sanquan::imports
