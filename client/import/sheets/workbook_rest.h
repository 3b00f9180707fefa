// Reads an .xlsx file for an inspection, which must also know what its cells leave out. Any thread.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "client/import/sheets/sheet.h"

namespace sanquan::imports {

struct WorkbookRest {
    std::set<std::uint64_t>
        read_parts;  // the sheets, strings and styles, by their index in the ZIP file
    std::string
        text;  // what else they hold: strings of deleted cells, page headers, filters and lists of choices
};

// With the hidden sheets. kBadEncoding, kTooLong.
Result<std::vector<Sheet>> read_whole_workbook(std::string_view bytes, const Language& language,
                                               WorkbookRest& rest);

}  // namespace sanquan::imports
