// The records that the executor carries from one block to the next, so that busy parties' records are parsed once (D12).
//
// INVARIANT: they answer only for the state with their root. A block on another fork, or one that failed half-way,
// therefore costs a cold start and never a wrong read. Executor's thread only.
#pragma once

#include <cstddef>
#include <optional>
#include <utility>

#include "ledger/base/ids.h"
#include "ledger/state/kept_records.h"

namespace sanquan::node {

class CarriedRecords {
  public:
    // For a block on the state with that root. They belong to no state until settle().
    KeptRecords& lend(const StateRoot& parent) {
        if (std::exchange(root_, std::nullopt) != parent) {
            records_.clear();
        }
        return records_;
    }
    // The block has brought them to the state with that root.
    void settle(const StateRoot& root) { root_ = root; }

  private:
    // BOUND: a party that sells licences keeps about a dozen records busy.
    static constexpr std::size_t kRecordsMax = 49'152;

    KeptRecords records_{kRecordsMax};
    std::optional<StateRoot> root_;
};

}  // namespace sanquan::node
