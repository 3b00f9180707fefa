// The records that a transaction will probably read and that no other has read lately.
//
// A node asks the disk for them while the transaction waits for its block. A wrong guess costs only time. Any thread.
#pragma once

#include <vector>

#include "ledger/base/bytes.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts {

// At most one key for each operation.
std::vector<Bytes> keys_to_read_ahead(const wire::TransactionBody& body);

}  // namespace sanquan::contracts
