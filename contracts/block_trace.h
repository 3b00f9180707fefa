// What each accepted operation of a block wrote. The journal reads it instead of executing the block again.
//
// It affects no result and is never stored. It owns its bytes, so another thread may read it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "contracts/money/balances.h"
#include "ledger/model/transaction.h"
#include "ledger/state/overlay.h"

namespace sanquan::contracts {

struct TracedOperation {
    std::uint32_t transaction = 0;  // index in the block
    std::uint32_t operation = 0;    // index in the transaction
    std::vector<BalanceChange> balances;
    Bytes writes;  // end to end, as take_write() reads them
};

struct TracedWrite {
    ByteView key;
    std::optional<ByteView> value;  // none deletes
};

// Removes the first write from `writes`, which must have one.
TracedWrite take_write(ByteView& writes);

class BlockTrace {
  public:
    // Call it in the order of the block.
    void add(std::uint32_t transaction, std::uint32_t operation, const Changes& changes);
    // Null if it was not traced. It may have been rolled back afterwards, which only its receipt tells.
    [[nodiscard]] const TracedOperation* find(std::uint32_t transaction,
                                              std::uint32_t operation) const;
    // Roughly, in memory.
    [[nodiscard]] std::size_t bytes() const { return bytes_; }

  private:
    std::vector<TracedOperation> operations_;
    std::size_t bytes_ = 0;
};

// Whether the transaction holds a step of a licence or a use. Those come by the thousand, and their rows need records.
bool is_worth_tracing(const Transaction& transaction);

}  // namespace sanquan::contracts
