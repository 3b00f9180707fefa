// Checks and sends the sales of a file, a thousand to a transaction and one transaction after the other.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "client/api/answers.h"
#include "client/import/trades/trade_rows.h"
#include "client/lib/ledger_client.h"
#include "client/support/batcher.h"
#include "client/support/session.h"
#include "client/support/signing_keys.h"

namespace sanquan::imports {

class TradeBatches {
  public:
    using Batch = OperationBatch<TradeRow*>;

    // `signers` are ids, the sender first.
    TradeBatches(Session& session, client::LedgerClient& ledger, std::vector<std::string> signers)
        : session_(session),
          ledger_(ledger),
          signers_(std::move(signers)),
          keys_of_(signing_keys(session)) {}

    // Dry-runs every kNotSent row.
    Status check(std::vector<TradeRow>& trades);
    // Marks the kNotSent rows whose reference already sold their asset, and leaves the others as they are.
    Status find_booked(std::vector<TradeRow>& trades);
    // Holds back rows whose turn is before an already booked sale of their asset, and checks the rest without them.
    Status hold_overtaken(std::vector<TradeRow>& trades);
    // Stops at the first batch without a receipt, since a later one could overtake it.
    Status send(std::vector<TradeRow>& trades);

  private:
    Result<client::UnsignedTransaction> build(const Batch& batch);
    Result<SigningKeys> keys(bool with_sender);
    Status dry_run(const Batch& batch);
    Status submit(const Batch& batch);
    Status read_receipt(const api::Receipt& receipt, const std::vector<TradeRow*>& rows,
                        TradeStatus accepted);

    Session& session_;
    client::LedgerClient& ledger_;
    std::vector<std::string> signers_;
    SigningKeysOf keys_of_;
};

}  // namespace sanquan::imports
