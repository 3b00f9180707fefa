// Writes sheets as an .xlsx workbook, with libxlsxwriter. Any thread.
#pragma once

#include <vector>

#include "client/books/report_sheet.h"
#include "ledger/base/bytes.h"
#include "ledger/base/result.h"

namespace sanquan::books {

// Text never becomes a formula, a link or a number. A sum that a spreadsheet would round stays text too.
// kTooLong for more rows than a sheet holds; kIo.
Result<Bytes> make_workbook(const std::vector<ReportSheet>& sheets);

}  // namespace sanquan::books
