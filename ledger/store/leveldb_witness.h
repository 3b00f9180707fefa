// The witnesses of a LevelDB database: SYNCED for its newest .log, and SYNCED-MANIFEST for its list of files.
#pragma once

#include <filesystem>
#include <string>

#include "ledger/store/sync_witness.h"

namespace sanquan {

// Whether `file` is a .log or a MANIFEST.
bool is_leveldb_log(const std::filesystem::path& file);

// The witness for a new log, which replaces that of the previous one.
SyncWitness make_leveldb_witness(const std::filesystem::path& log);

// Finds the losses that LevelDB would skip: a log with less than its witness confirms, or with a hole before a marked
// write (leveldb_tail.h). kCorrupt, kIo.
Status check_leveldb_logs(Env& env, const std::string& directory, ByteView salt);

}  // namespace sanquan
