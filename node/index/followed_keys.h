// Tells an index in memory which keys of the state to read, so that it becomes level with the ledger. One thread at a time.
//
// Each question does a bounded amount of that work, so a node that nobody asks pays nothing.
#pragma once

#include <cstddef>
#include <functional>
#include <utility>
#include <vector>

#include "node/ledger_service.h"

namespace sanquan::node {

class FollowedKeys {
  public:
    struct Interest {
        std::vector<Bytes> listed;   // prefixes of the keys that an empty index reads
        std::vector<Bytes> watched;  // prefixes of the keys that it reads when they change
        // The value is empty for an erased key.
        std::function<void(const StateSnapshot& state, const Bytes& key, const Bytes& value)> read;
        std::function<void()> clear;
    };

    FollowedKeys(const LedgerService& ledger, Interest interest)
        : ledger_(ledger), interest_(std::move(interest)) {}

    // Returns whether the index covers every block before the call.
    [[nodiscard]] bool catch_up();

  private:
    [[nodiscard]] bool is_listed() const { return prefix_ == interest_.listed.size(); }
    [[nodiscard]] bool has_begun() const { return prefix_ != 0 || !read_to_.empty(); }
    bool follow_changes();
    bool list_keys();

    const LedgerService& ledger_;
    Interest interest_;
    Height level_;            // the index has the changes up to this block
    std::size_t prefix_ = 0;  // the one that is being listed
    Bytes read_to_;           // its last key so far
};

}  // namespace sanquan::node
