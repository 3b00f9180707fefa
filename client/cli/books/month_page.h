// A month as a page to print and to file. It is a cover sheet too, so `sanquan verify` checks the vouchers in it.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "client/books/report_sheet.h"
#include "client/cli/proofs/cover_sheet.h"

namespace sanquan::cli {

struct MonthPage {
    std::string title;
    std::vector<std::string> notes;
    std::vector<books::ReportSheet> sheets;
    std::vector<Enclosure> enclosures;
};

// Empty and technical columns are left out, and a long table is cut with a note.
std::string make_month_page(const Context& context, const MonthPage& page);

// Writes STEM.html and STEM.xlsx; kIo, kTooLong.
Status write_page_and_workbook(const std::string& page,
                               const std::vector<books::ReportSheet>& sheets,
                               const std::filesystem::path& stem);

}  // namespace sanquan::cli
