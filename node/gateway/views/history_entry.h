// One operation of the ledger as the history index names it: read back from its block.
#pragma once

#include <memory>
#include <optional>

#include "ledger/codec/block.pb.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/model/block.h"
#include "node/index/history_index.h"

namespace sanquan::node {

struct FinalTransaction {
    TransactionId id;
    wire::TransactionBody body;
    wire::Receipt receipt;
};

struct HistoryEntry {
    HistoryPlace place;
    TimeMs time;  // of the block
    std::shared_ptr<const FinalTransaction>
        transaction;  // shared by the entries of all its operations

    [[nodiscard]] const wire::Operation& operation() const {
        return transaction->body.operations(static_cast<int>(place.operation));
    }
    // Nothing when the whole transaction was refused before its operations were looked at.
    [[nodiscard]] const wire::OperationResult* result() const;
    // What became of the operation: result(), or the refusal of another one with which this one was undone or never done
    // (ATOMIC).
    [[nodiscard]] std::optional<wire::OperationResult> outcome() const;
};

// Reads entries one after the other; a block and a transaction once for all entries in them that follow each other.
class HistoryReader {
  public:
    explicit HistoryReader(const LedgerService& ledger) : ledger_(ledger) {}

    // kCorrupt (the index names what is not there), kNotFound, kIo.
    Result<HistoryEntry> load(const HistoryPlace& place);
    // Blocks read and decoded so far, and their bytes.
    [[nodiscard]] std::size_t blocks() const { return blocks_; }
    [[nodiscard]] std::size_t bytes() const { return bytes_; }

  private:
    Status load_block(Height height);
    Status load_transaction(std::uint32_t index);

    const LedgerService& ledger_;
    std::optional<Block> block_;
    std::vector<Bytes> receipts_;
    std::uint32_t index_ = 0;  // of the transaction
    std::shared_ptr<const FinalTransaction> transaction_;
    std::size_t blocks_ = 0;
    std::size_t bytes_ = 0;
};

}  // namespace sanquan::node
