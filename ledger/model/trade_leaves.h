// The leaves under trades/<height>: what can be proven of one sale or paid use without the rest of its batch.
//
// The rules hash them when they execute a block. A node makes them again from its journal when it proves one. Pure.
#pragma once

#include <string>
#include <vector>

#include "ledger/base/amount.h"
#include "ledger/codec/proof.pb.h"
#include "ledger/crypto/digest.h"

namespace sanquan {

// A balance that a trade raised.
struct TradeCredit {
    std::string payee;
    Amount amount;
};

// Appends the encoded leaf of `terms`, which gets its salt here, and then one for each credit by payee. The terms stand
// alone for a sale that paid the seller everything. `nonce` is that of the trade's transaction.
void add_trade_leaves(HashAlgorithm algorithm, ByteView nonce, wire::TradeLeaf& terms,
                      std::vector<TradeCredit> credits, std::vector<Bytes>& leaves);

}  // namespace sanquan
