// Backups of a running node, and new data directories made from them (docs/operate/recover.md).
//
// A backup is a data directory without votes and derived indexes. An old vote log would let a validator vote twice, so none
// is ever copied. Called by the commands, on the main thread.
#pragma once

#include <filesystem>
#include <functional>
#include <string>

#include "ledger/base/ids.h"
#include "node/base/config.h"

namespace sanquan::node {

struct BackupOptions {
    bool verify = true;  // check the copy as verify-data does
    std::function<void(const std::string&)> on_step;
    // Runs under the target's lock, and may refuse. It gets an empty folder for its own files.
    std::function<Status(const std::filesystem::path&)> before_copy;
};

// Writes a backup into `backup`, which must be absent or empty, and answers its last block. kDirectoryMissing,
// kDirectoryExists, kDirectoryLocked, kWrongChainDirectory, kIo, and what verify_data() refuses.
Result<Height> make_backup(const NodeConfig& config, const std::filesystem::path& backup,
                           const BackupOptions& options);

// Fills the node's absent or empty data directory from a backup of any node of its chain. A validator will abstain first
// (consensus/SPEC.md, 9.1). Errors as above.
Result<Height> restore_backup(const NodeConfig& config, const std::filesystem::path& backup,
                              const BackupOptions& options);

}  // namespace sanquan::node
