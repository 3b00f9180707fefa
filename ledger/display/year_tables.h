// The tables and charts of the year's report. words/year_tables.tsv chooses their columns. Pure; any thread.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "ledger/display/year_paper.h"

namespace sanquan {

// A row of words/year_report.tsv, with `values` in place of {0}, {1} and so on. An unknown name stays as it is.
std::string year_words(const YearReport& report, std::string_view name,
                       const std::vector<std::string>& values = {});

// The table as it is printed: with names, without rows of zeros, and with a total where counts add up.
books::ReportSheet year_table(const YearReport& report, std::string_view name);

// The HTML of all tables of one section.
std::string year_section(const YearReport& report, std::string_view section);

}  // namespace sanquan
