// Lays out the year's report, for `sanquan report year` and for the route that the console asks. Pure; any thread.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "ledger/base/error.h"
#include "ledger/base/ids.h"
#include "ledger/display/sheet.h"

namespace sanquan {

struct YearReport {
    std::string year;
    bool chinese = false;
    std::string issuer = {};
    TimeMs issued = {};
    Height height = {};  // on which all sheets rest
    TimeMs time = {};    // of that block
    std::string state_root = {};
    std::vector<books::ReportSheet> sheets = {};  // named REPORT/TABLE
    std::map<std::string, Code> left_out = {};    // reports that the node refused
};

// Whether the year's report goes on, with a note, when one of its parts is refused in this way.
bool year_does_without(Code refusal);

// What the figures leave out.
std::vector<std::string> year_gaps(const YearReport& report);
// What gross and net mean.
std::string year_definitions(const YearReport& report);

std::string year_paper(const YearReport& report);

}  // namespace sanquan
