// EntryCache: pages of the state log that were read lately. Thread-safe.
//
// Records that were written together tend to be read together, so one system call serves several reads.
// An entry never changes where it stands, so nothing here can grow stale.
#pragma once

#include <cstdint>
#include <mutex>
#include <vector>

#include "ledger/state/log_entry.h"

namespace sanquan {

class LogBytes;

struct StoredValue {
    Bytes value;
    Height since;
};

// Checks that the entry at the front of `bytes` is intact and holds a value of `key`; kBadEncoding, kCorrupt.
Result<StoredValue> parse_stored_value(ByteView bytes, ByteView key);

class EntryCache {
  public:
    // The value of `key` from its entry at `offset`, checked. It fails like load_entry().
    Result<StoredValue> load(const LogBytes& log, ByteView key, std::uint64_t offset);

  private:
    static constexpr std::size_t kPages = 3'072;  // BOUND: 15 MiB in all

    struct Page {
        std::mutex mutex;
        std::uint64_t start = 0;
        Bytes bytes;
        std::uint64_t missed = kNoOffset;  // start of the page that was last asked for here in vain
    };

    std::vector<Page> pages_ = std::vector<Page>(kPages);
};

}  // namespace sanquan
