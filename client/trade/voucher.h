// Fetches a trade's voucher from a node, and verifies it. Blocks.
#pragma once

#include <string>

#include "client/lib/ledger_client.h"
#include "ledger/proof/trade_voucher.h"

namespace sanquan::trade {

struct ProvenTrade {
    Bytes file;
    VerifiedTrade trade;
};

// Waits until the trade is sealed, and verifies the voucher. `id` names an order, a row of the journal or a transaction.
// kProofInvalid when the node proves another order, or another row's sale or use.
Result<ProvenTrade> fetch_trade_voucher(client::LedgerClient& ledger, const ChainId& chain,
                                        const std::string& id);
// The voucher shows no reference, so only the node says that this trade has it.
Result<ProvenTrade> fetch_referenced_trade(client::LedgerClient& ledger, const ChainId& chain,
                                           const std::string& reference);

}  // namespace sanquan::trade
