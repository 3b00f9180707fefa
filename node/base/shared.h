// Decoded blocks and transactions, as the parts of a node pass them around. They are immutable, so any thread may hold one.
#pragma once

#include <memory>

#include "ledger/model/block.h"
#include "ledger/model/transaction.h"

namespace sanquan::node {

using SharedBlock = std::shared_ptr<const Block>;
using SharedTransaction = std::shared_ptr<const Transaction>;

}  // namespace sanquan::node
