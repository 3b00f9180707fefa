// Puts the stores that `sanquan-node repair` has built in the place of a data directory's own, which are kept.
//
//   rebuilt/state, rebuilt/blocks  the new stores
//   rebuilt/replaced               receives the old ones. It exists once the new ones are verified, and from then on
//                                  the next start or repair finishes an interrupted exchange.
//   replaced-NUMBER                its name afterwards
//
// The caller holds the directory's lock. Nothing here touches the vote log.
#pragma once

#include <filesystem>

#include "ledger/base/result.h"

namespace sanquan::node {

constexpr const char* kRebuiltFolder = "rebuilt";

// Returns the folder that keeps the old stores; kIo.
Result<std::filesystem::path> exchange_stores(const std::filesystem::path& directory);
// Finishes an exchange that had begun. Call it before the stores are opened; kIo.
Status resume_exchange(const std::filesystem::path& directory);

}  // namespace sanquan::node
