// The first two columns of a spreadsheet that a person keeps: subjects with sectors, or publishers with owners.
#pragma once

#include <filesystem>
#include <set>
#include <string>
#include <vector>

#include "client/formats/sheets/sheet.h"
#include "ledger/base/result.h"

namespace sanquan::cli {

struct PairRow {
    std::string place;  // "owners.csv:3"
    std::string key;
    std::string value;
};

// Skips a first row that begins with one of `headings`, which are in lower case. kIo, kTooLong, kBadEncoding.
Result<std::vector<PairRow>> load_pair_table(const std::filesystem::path& file,
                                             const std::set<std::string>& headings,
                                             SheetLanguage say);

}  // namespace sanquan::cli
