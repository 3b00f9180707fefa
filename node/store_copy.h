// Copies the blocks and the state of a data directory while its node goes on writing (backup.h).
//
// It takes no lock and only reads the source. Runs on the caller's thread.
#pragma once

#include <filesystem>

#include "ledger/base/ids.h"
#include "ledger/base/result.h"

namespace sanquan::node {

// Creates blocks/ and state/ in `to`, durably, and answers the block at which both end. They hold every block that the node
// had reported before the call. kNotFound, kCorrupt, kIo.
Result<Height> copy_stores(const std::filesystem::path& from, const std::filesystem::path& to);

// The same for one LevelDB database, whose tables become hard links and take no room. Errors as above.
Status link_database(const std::filesystem::path& from, const std::filesystem::path& to);

}  // namespace sanquan::node
