// An archive node's promise that it keeps every block, and what a pruning node makes of such promises.
#pragma once

#include <chrono>
#include <map>
#include <string>
#include <vector>

#include "ledger/base/ids.h"

namespace sanquan::node {

// Why a node whose history begins at `first` cannot be an archive; empty if it can.
std::string archive_fault(Height first, Height lost_before, bool is_damaged);

// The latest answer of each archive, by its name on the ledger, so that a second key or connection adds nothing.
// One thread at a time.
class Confirmations {
  public:
    using Clock = std::chrono::steady_clock;
    struct Entry {
        std::string archive;
        Height height;
        Clock::time_point heard;
    };

    // Height 0 takes the earlier answer back.
    void note(const std::string& archive, Height height, Clock::time_point now);
    // The recent ones that reach `least`, the highest first. An archive that has fallen silent may have lost its disk.
    [[nodiscard]] std::vector<Entry> reaching(Height least, Clock::time_point now) const;

  private:
    std::map<std::string, Entry> entries_;
};

}  // namespace sanquan::node
