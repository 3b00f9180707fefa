// Trade vouchers for the command line: fetching one, and saying what it shows.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "client/cli/shell/command.h"
#include "client/lib/ledger_client.h"
#include "ledger/proof/trade_voucher.h"

namespace sanquan::cli {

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

// These use nothing but the voucher, and their text is safe for a terminal.
std::string trade_sentence(const Context& context, const VerifiedTrade& trade);
// The ids and the payments, one on each line.
std::string trade_details(const Context& context, const VerifiedTrade& trade);
boost::json::object trade_json(const Context& context, const VerifiedTrade& trade);

}  // namespace sanquan::cli
