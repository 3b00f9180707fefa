// Reading ahead: the executor would otherwise find, read and parse each record that it has not kept, one after another.
//
// In a large state, admission asks the disk for a transaction's records, so that the reads overlap with each other and with consensus.
// While the block runs, a worker fetches and parses the records ahead of the executor. Neither step affects a result.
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
    // It leaves out what the executor has `kept`. The transactions must outlive it.
    ReadAheadView(const StateVersion& parent, const std::vector<const Transaction*>& transactions,
                  const KeptRecords& kept, WorkerPool& workers);
    ~ReadAheadView() override;
    ReadAheadView(const ReadAheadView&) = delete;
    ReadAheadView& operator=(const ReadAheadView&) = delete;

    [[nodiscard]] std::optional<Bytes> get(ByteView key) const override {
        return bytes_in(share(key));
    }
    [[nodiscard]] SharedValue share(ByteView key) const override { return look_up(split_key(key)); }
    [[nodiscard]] SharedValue look_up(RecordKey key) const override;
    [[nodiscard]] bool may_hold(ByteView prefix) const override { return parent_.may_hold(prefix); }

  private:
    struct Reads;

    const StateVersion& parent_;
    std::shared_ptr<Reads> reads_;          // null when a worker would not pay
    ByKey<std::size_t> numbers_;            // of those reads
    mutable ByKey<SharedValue> following_;  // of the reads that the executor has reached
};

}  // namespace sanquan::node
