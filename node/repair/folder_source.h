// Finds block stores on the disk, and reads their files one by one, so that damage costs only the records that it hit.
#pragma once

#include <filesystem>

#include "ledger/model/chain.h"
#include "node/repair/source.h"

namespace sanquan::node {

// The block stores in `folder` and up to three levels below it, with canonical paths.
std::vector<std::filesystem::path> find_block_stores(const std::filesystem::path& folder);

// Reads the whole store to learn what it holds.
std::unique_ptr<RepairSource> make_folder_source(const Chain& chain,
                                                 const std::filesystem::path& store,
                                                 const RepairProgress& progress);

}  // namespace sanquan::node
