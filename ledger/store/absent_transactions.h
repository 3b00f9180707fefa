// AbsentTransactions: some ids that the block store has looked for and does not hold.
//
// A node asks whether a transaction is final when it arrives, and again when a block proposes it. The second answer comes
// from here. The block store calls it under its mutex.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "ledger/base/ids.h"
#include "ledger/proof/big_endian.h"

namespace sanquan {

class AbsentTransactions {
  public:
    [[nodiscard]] bool contains(const TransactionId& id) const { return slots_[slot_of(id)] == id; }
    void add(const TransactionId& id) { slots_[slot_of(id)] = id; }
    void remove(const TransactionId& id) {
        if (contains(id)) {
            slots_[slot_of(id)].reset();
        }
    }

  private:
    // BOUND: an id replaces the one in its slot, so a collision costs one more read of the database.
    static constexpr std::size_t kSlots = 8'192;

    static std::size_t slot_of(const TransactionId& id) { return load_u32(id.view()) % kSlots; }

    std::vector<std::optional<TransactionId>> slots_{kSlots};
};

}  // namespace sanquan
