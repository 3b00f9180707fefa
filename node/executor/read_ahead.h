// Reading ahead: in a large state a sale's asset is rarely in memory, and the executor would wait for each read in turn.
//
// Admission asks the disk for a transaction's records, so that the reads overlap with each other and with consensus.
// While the block runs, a worker finds and copies those records ahead of the executor. Neither step affects a result.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "ledger/model/transaction.h"
#include "ledger/state/kept_records.h"
#include "ledger/state/state_version.h"
#include "node/base/worker_pool.h"

namespace sanquan::node {

// Any thread. SECURITY: call it after the signatures are checked. Otherwise a stranger could keep the disk busy.
void ask_disk_ahead(const Transaction& transaction, const StateVersion& state);

// The parent state of one block, for the executor's thread. It reads a late record itself instead of waiting for the worker.
class ReadAheadView final : public ReadView {
  public:
    // It leaves out what the executor has `kept`.
    ReadAheadView(const StateVersion& parent, const std::vector<const Transaction*>& transactions,
                  const KeptRecords& kept, WorkerPool& workers);
    ~ReadAheadView() override;
    ReadAheadView(const ReadAheadView&) = delete;
    ReadAheadView& operator=(const ReadAheadView&) = delete;

    [[nodiscard]] std::optional<Bytes> get(ByteView key) const override;
    [[nodiscard]] SharedValue share(ByteView key) const override;
    [[nodiscard]] bool may_hold(ByteView prefix) const override { return parent_.may_hold(prefix); }

  private:
    struct Reads;

    const StateVersion& parent_;
    std::shared_ptr<Reads> reads_;  // null when a worker would not pay
};

}  // namespace sanquan::node
