// A witness is a small file that records how much of a log the disk has confirmed. Without it, a log that came back short
// or as zeros looks like one that was never written. The log's writer uses it.
//
// A witness is overwritten after each sync and is never synced itself. It may lag or be absent, but it is never ahead.
//
//   witness := number of the log (8) ‖ confirmed bytes (8) ‖ CRC-32C of both (4)
#pragma once

#include <cstdint>
#include <fstream>
#include <string>

#include "ledger/store/env.h"

namespace sanquan {

struct ConfirmedLog {
    std::uint64_t number = 0;  // tells the log from its predecessors; 0: nothing is known
    std::uint64_t bytes = 0;
};

class SyncWitness {
  public:
    // Replaces the witness at `path` by an empty one.
    SyncWitness(const std::string& path, std::uint64_t number);
    // The log's name must be durable. A failure only leaves the witness behind, so it is ignored.
    void confirm(std::uint64_t bytes);

  private:
    std::uint64_t number_;
    std::ofstream file_;
};

// What the witness at `path` confirms; kCorrupt, kIo.
Result<ConfirmedLog> load_witness(Env& env, const std::string& path);

// The kCorrupt for a loss that `what` proves.
tl::unexpected<Error> lost_writes(const std::string& what);

}  // namespace sanquan
