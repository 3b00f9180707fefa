// Files beside the vote log that keep a validator from signing (consensus/SPEC.md, "Rules of the node").
//
// They are files and not records, so that an operator can remove one and older programs still read the log.
// Used while a node starts, and then on the consensus strand.
#pragma once

#include <string>
#include <utility>

#include "ledger/base/ids.h"
#include "ledger/store/env.h"

namespace sanquan::node {

class VoteMarks {
  public:
    VoteMarks(Env& env, std::string directory) : env_(env), directory_(std::move(directory)) {}

    // The replica has seen proof of more than f faulty validators. Only the operator clears this.
    Status mark_halted();
    [[nodiscard]] bool is_halted() const;

    // The log was created at `now`, for a ledger that was already running.
    Status mark_joined(TimeMs now);
    // When that was, or 0 without the mark; kCorrupt, kIo.
    [[nodiscard]] Result<TimeMs> load_joined() const;
    Status clear_joined();

  private:
    [[nodiscard]] std::string path(const char* name) const { return directory_ + "/" + name; }

    Env& env_;
    std::string directory_;
};

}  // namespace sanquan::node
