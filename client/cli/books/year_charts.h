// The charts of the year's report, drawn from the sheets that the page also prints. No I/O; any thread.
#pragma once

#include <string>
#include <vector>

#include "client/books/report_sheet.h"

namespace sanquan::cli {

// HTML with inline SVG: for each currency, gross and net by month, sector and trader. Sheets are named REPORT/TABLE.
std::string make_year_charts(const Language& language,
                             const std::vector<books::ReportSheet>& sheets);

}  // namespace sanquan::cli
