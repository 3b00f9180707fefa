// Finds one trade, and makes the voucher that shows what the viewer may see of it. One per request.
#pragma once

#include <functional>
#include <string>

#include "ledger/proof/trade_voucher.h"
#include "node/gateway/access/visible_journal.h"
#include "node/index/history_index.h"

namespace sanquan::node {

// All methods answer kNotFound, kNotSealed, kBadRequest (several trades match), kUnsupported (the ledger holds no proof
// of this trade alone), and the errors of a walk.
class TradeProver {
  public:
    TradeProver(const LedgerService& ledger, HistoryIndex& index, const Viewer& viewer)
        : ledger_(ledger),
          index_(index),
          viewer_(viewer),
          now_(ledger.state()),
          visible_(index, now_, viewer) {}

    // Also kForbidden and kOrderStatus. It needs no journal.
    Result<Bytes> prove_order(const std::string& id);
    Result<Bytes> prove_row(const journal::Place& place);
    Result<Bytes> prove_transaction(const TransactionId& id);
    Result<Bytes> prove_reference(const std::string& reference);

    // What it has cost so far, for Answer::work.
    [[nodiscard]] double work() const { return visible_.work() + records_; }

  private:
    Result<Bytes> prove_match(journal::Filter filter,
                              const std::function<bool(const journal::Row&)>& is_wanted);
    [[nodiscard]] Result<wire::TradeVoucher> claim_leaves(const journal::Row& seen) const;
    Result<Bytes> complete(const Bytes& key, wire::TradeVoucher voucher);

    const LedgerService& ledger_;
    HistoryIndex& index_;
    const Viewer viewer_;
    const StateSnapshot now_;
    const VisibleJournal visible_;
    unsigned records_ = 0;
};

}  // namespace sanquan::node
