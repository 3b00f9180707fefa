// The first two columns of a spreadsheet that a person keeps: subjects with sectors, or publishers with owners.
#pragma once

#include <filesystem>
#include <set>
#include <string>
#include <vector>

#include "client/import/sheets/sheet.h"
#include "client/support/language.h"
#include "ledger/base/result.h"

namespace sanquan::imports {

struct PairRow {
    std::string place;  // "owners.csv:3"
    std::string key;
    std::string value;
};

// Skips a first row that begins with one of `headings`, which are in lower case. kIo, kTooLong, kBadEncoding.
Result<std::vector<PairRow>> load_pair_table(const std::filesystem::path& file,
                                             const std::set<std::string>& headings,
                                             const Language& language);

}  // namespace sanquan::imports
