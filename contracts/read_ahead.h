// The records that a transaction will probably read and that no other has read lately.
//
// A node fetches and parses them before the rules ask. A wrong guess costs only time. Any thread.
#pragma once

#include <optional>
#include <vector>

#include "ledger/codec/transaction.pb.h"
#include "ledger/model/state_table.h"
#include "ledger/state/state_value.h"

namespace sanquan::contracts {

// The record that the operation names. The key is a view into the operation.
std::optional<RecordKey> key_to_read_ahead(const wire::Operation& operation);

// Parses `value`, the record of such a key or of one that this function has returned, and returns the keys that the rules
// will read next. Those are views into the value's record.
std::vector<RecordKey> parse_ahead(StateTable table, const StateValue& value);

}  // namespace sanquan::contracts
