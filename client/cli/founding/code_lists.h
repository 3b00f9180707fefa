// The code lists of network-config/codes as genesis entries; embedded at build time, or read from a
// folder.
//
//   list := first line (the columns' names) ‖ one line for each code
//   line := cells with a comma between them, without quotes; the last one may hold commas itself
//
// The byte order mark and the line ends that spreadsheets write are passed over.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "ledger/base/result.h"
#include "ledger/codec/genesis.pb.h"
#include "ledger/model/rules_version.h"

namespace sanquan::cli {

struct CodeRow {
    std::vector<std::string> cells;  // one for each column, the code first
    std::size_t line = 0;            // that it stands on; the first one is 1
};

// The rows below the line `header`, in ascending order of their codes, no code twice. kBadConfig, with "FILE:LINE: "
// in front.
Result<std::vector<CodeRow>> parse_code_list(std::string_view text, const std::string& header,
                                             const std::string& file);

// Fills sectors, regions and currencies in ascending order; `folder` empty: the embedded lists.
// Currencies without an exponent are left out, but XTS, which gets 18. kIo, kTooLong, kBadConfig
// (file and line).
Status load_code_lists(const std::filesystem::path& folder, wire::Genesis& genesis,
                       RulesVersion rules = kNewestRules);

// The text of network-config/codes/*.csv, compiled in.
extern const char* const kSectorsCsv;
extern const char* const kRegionsCsv;
extern const char* const kCurrenciesCsv;

}  // namespace sanquan::cli
