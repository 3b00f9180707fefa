// Packs a long run of operations into transactions, in order. The imports call it, in the command's thread.
#pragma once

#include <cstddef>
#include <functional>
#include <utility>
#include <vector>

#include "ledger/base/limits.h"
#include "ledger/base/result.h"
#include "ledger/model/transaction.h"
#include "ledger/model/weight.h"

namespace sanquan::inline support {

// The operations of one transaction. `items[i]` is what the caller needs to note the result of `operations[i]`.
template <typename Item>
struct OperationBatch {
    std::vector<wire::Operation> operations;
    std::vector<Item> items;
};

// Collects operations until one more would break a limit of a transaction, and then delivers them.
template <typename Item>
class Batcher {
  public:
    Batcher(std::size_t count_max, std::function<Status(OperationBatch<Item>)> deliver)
        : count_max_(count_max), deliver_(std::move(deliver)) {}

    Status add(wire::Operation operation, Item item) {
        const std::size_t bytes = operation.ByteSizeLong();
        const std::size_t weight = weight_of(operation);
        if (batch_.items.size() == count_max_ || bytes_ + bytes > kBytesMax ||
            weight_ + weight > limits::kWeightPerTransactionMax) {
            SANQUAN_TRY(flush());
        }
        bytes_ += bytes;
        weight_ += weight;
        batch_.operations.push_back(std::move(operation));
        batch_.items.push_back(std::move(item));
        return {};
    }

    // Delivers what is left. A batch is delivered once, even if that fails.
    Status flush() {
        bytes_ = 0;
        weight_ = 0;
        return batch_.items.empty() ? Status() : deliver_(std::exchange(batch_, {}));
    }

  private:
    // Half of the limit, because the batch's JSON form must fit too.
    static constexpr std::size_t kBytesMax = limits::kTransactionBytesMax / 2;

    std::size_t count_max_;
    std::function<Status(OperationBatch<Item>)> deliver_;
    OperationBatch<Item> batch_;
    std::size_t bytes_ = 0;
    std::size_t weight_ = 0;
};

}  // namespace sanquan::inline support
