// An archive node's promise that it keeps every block, and what a pruning node makes of such promises.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <string>

#include "ledger/store/block_store.h"
#include "node/net/peer_message.h"

namespace sanquan::node {

// Why a node with these blocks cannot be an archive; empty if it can. Thread-safe, as the next one.
std::string archive_fault(const BlockStore& blocks);
// An archive's answer. It names only blocks that are synced to the disk.
ArchivedMessage confirm_archived(const BlockStore& blocks, Height wanted);

// The latest answer of each archive. One thread at a time.
class Confirmations {
  public:
    using Clock = std::chrono::steady_clock;
    struct Entry {
        std::string archive;
        Height height;
        Clock::time_point heard;
    };

    // An answer that does not name one of `blocks` takes the earlier one back.
    void note(const std::string& archive, const ArchivedMessage& answer, const BlockStore& blocks,
              Clock::time_point now);
    // The highest of the recent ones: an archive that has fallen silent may have lost its disk.
    [[nodiscard]] std::optional<Entry> best(Clock::time_point now) const;

  private:
    std::map<std::string, Entry> entries_;
};

}  // namespace sanquan::node
