// Reads the .xls workbooks of Excel 5 to 2003 ([MS-XLS]), which WPS also saves as .et.
//
// FreeXL gives neither formats nor the results of formulas, so it would read 12.5万元 as 12.5. Here a cell passes the same
// formats as one of an .xlsx file.
#pragma once

#include <string_view>
#include <vector>

#include "client/import/sheets/sheet.h"

namespace sanquan::imports {

// Also for the bare records, without a container, that many web applications export.
bool is_binary_workbook(std::string_view bytes);

// kBadEncoding, kTooLong.
Result<std::vector<Sheet>> read_binary_workbook(std::string_view bytes, const Language& language,
                                                HiddenSheets hidden = HiddenSheets::kSkip);

}  // namespace sanquan::imports
