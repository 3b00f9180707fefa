// A witness records how much of a LevelDB log the disk has confirmed. Without it, a log that came back short or as zeros
// looks like one that was never written. The newest .log has the witness SYNCED, and the MANIFEST has SYNCED-MANIFEST.
//
// A witness is overwritten after each sync and is never synced itself. It may lag or be absent, but it is never ahead.
//
//   witness := file number (8) ‖ confirmed bytes (8) ‖ CRC-32C of both (4)
#pragma once

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <string>

#include "ledger/store/env.h"

namespace sanquan {

// Whether `file` is a .log or a MANIFEST.
bool is_leveldb_log(const std::filesystem::path& file);

class LogWitness {
  public:
    // Removes the previous log's witness.
    explicit LogWitness(const std::filesystem::path& log);
    // The log's name must be durable. A failure only leaves the witness behind, so it is ignored.
    void confirm(std::uint64_t bytes);

  private:
    std::uint64_t number_ = 0;
    std::ofstream file_;
};

// Finds the losses that LevelDB would skip: a log with less than its witness confirms, or with a hole before a marked
// write (leveldb_tail.h). kCorrupt, kIo.
Status check_leveldb_logs(Env& env, const std::string& directory, ByteView salt);

}  // namespace sanquan
