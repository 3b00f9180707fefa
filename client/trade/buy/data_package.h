// The datapackage.json of a buyer's folder, which lists the files that make up the table (docs/reference/tables.md). Main thread.
//
// A hidden file beside it remembers what the ledger said, so with nothing new it costs no request.
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <map>
#include <string>

#include "client/trade/buy/edition_folder.h"

namespace sanquan::trade {

struct PackageReport {
    std::filesystem::path file;
    bool is_foreign = false;  // the user's own file has that name, and stays
    std::size_t listed = 0;
    std::map<std::uint64_t, std::string> newly_left_out;  // the reasons, by edition
};

// It downloads nothing, and leaves the folder's state alone.
Result<PackageReport> update_data_package(Buyer& buyer, const std::string& asset,
                                          const SeriesHead& series, EditionFolder& folder);

}  // namespace sanquan::trade
