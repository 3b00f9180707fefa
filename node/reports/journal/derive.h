// Derives the rows of a final block. Pure; the gateway's index calls it.
//
// Receipts do not say who was paid, or are cut short. So the block's done operations run again on the state before it,
// and a movement is what an operation did to a balance. A block of sales by sole owners needs no such replay,
// and neither does an operation that the executor has traced.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "ledger/codec/block.pb.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/model/chain.h"
#include "ledger/state/read_view.h"
#include "node/reports/journal/row.h"

namespace sanquan::contracts {
class BlockTrace;
}

namespace sanquan::journal {

struct BlockTransaction {
    TransactionId id;
    wire::TransactionBody body;
    wire::Receipt receipt;

    // kOk only if the operation was accepted and not rolled back.
    [[nodiscard]] Code code_of(int operation) const;
};

struct FinalBlock {
    Height height;
    TimeMs time;
    std::vector<BlockTransaction> transactions = {};
};

// Whether the row registers an asset whose price is shared: a product, or an asset with several owners.
bool registers_shared_asset(const Row& row);

// May answer false for an asset that no such row has registered, which saves reading its record.
using MayBeShared = std::function<bool(const std::string& asset)>;

// kStateMismatch if the rules, on `parent`, refuse what a receipt calls done. The rows are the same with a `trace`.
Result<std::vector<Row>> derive_rows(const Chain& chain, const FinalBlock& block,
                                     const ReadView& parent, const MayBeShared& may_be_shared,
                                     const contracts::BlockTrace* trace = nullptr);

}  // namespace sanquan::journal
