// The leaves that the rules hashed for a row's trade (contracts/trade_log.h), made again from the row. Pure.
#pragma once

#include <vector>

#include "ledger/crypto/digest.h"
#include "node/reports/journal/row.h"

namespace sanquan::journal {

// True for a sale and for a paid use of a grant.
bool has_leaves(const Row& row);

// `row` has leaves and hides nothing. `nonce` is that of its transaction.
std::vector<Bytes> leaves_of(const Row& row, HashAlgorithm algorithm, ByteView nonce);

}  // namespace sanquan::journal
