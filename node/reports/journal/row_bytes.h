// The compact form in which a node stores the rows of a block. It is never hashed or sent. Pure.
#pragma once

#include <vector>

#include "ledger/base/bytes.h"
#include "node/reports/journal/journal.h"

namespace sanquan::journal {

Bytes encode_rows(const std::vector<Row>& rows);

// Visits the matching rows in the filter's direction, and returns whether to go on; kCorrupt.
Result<bool> walk_encoded(ByteView rows, const Filter& filter, const Visitor& visit);

}  // namespace sanquan::journal
