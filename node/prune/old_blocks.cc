#include "node/prune/old_blocks.h"

#include <algorithm>
#include <utility>

#include "contracts/governance/epochs.h"
#include "ledger/codec/block.pb.h"
#include "ledger/model/block.h"
#include "ledger/model/transaction.h"
#include "node/catchup/checked_range.h"
#include "node/catchup/epoch_ends.h"
#include "node/net/peer_message.h"

namespace sanquan::node {
namespace {

// BOUND: the next block waits for the batch.
constexpr std::size_t kDropTransactionsMax = 8'192;
constexpr std::uint64_t kDropBlocksMax = 1'024;

// Receipts name the ids, which spares decoding and hashing the transactions. A snapshot's blocks have none.
Status add_transaction_ids(const Chain& chain, const BlockStore& blocks, Height height,
                           std::vector<TransactionId>& ids) {
    const auto receipts = blocks.receipts(height);
    if (!receipts && receipts.error().code == Code::kHistoryPruned) {
        SANQUAN_TRY_ASSIGN(Bytes raw, blocks.block(height));
        SANQUAN_TRY_ASSIGN(const Block block, decode_block(std::move(raw), chain));
        for (const Bytes& bytes : block.transactions) {
            SANQUAN_TRY_ASSIGN(const Transaction transaction, decode_transaction(bytes, chain));
            ids.push_back(transaction.id);
        }
        return {};
    }
    SANQUAN_TRY(receipts);
    wire::Receipt receipt;
    for (const Bytes& bytes : *receipts) {
        if (!receipt.ParseFromString(bytes)) {
            return fail(Code::kCorrupt, "a receipt of block " + std::to_string(height.value));
        }
        if (const auto id = TransactionId::from_bytes(receipt.transaction_id())) {
            ids.push_back(*id);
        }
    }
    return {};
}

Result<bool> has_own_certificate(const BlockStore& blocks, Height height) {
    const auto bytes = blocks.certificate(height);
    if (!bytes && bytes.error().code == Code::kHistoryPruned) {
        return false;
    }
    SANQUAN_TRY(bytes);
    SANQUAN_TRY_ASSIGN(const auto certificate, decode_certificate(*bytes));
    SANQUAN_TRY_ASSIGN(const BlockDigest digest, blocks.digest(height));
    return certificate.subject.digest == digest && !is_of_restart(certificate);
}

}  // namespace

Result<TimeMs> load_block_time(const Chain& chain, const BlockStore& blocks, Height height) {
    SANQUAN_TRY_ASSIGN(Bytes raw, blocks.block(height));
    SANQUAN_TRY_ASSIGN(const Block block, decode_block(std::move(raw), chain));
    return block.header.time;
}

Result<Height> find_block_before(const Chain& chain, const BlockStore& blocks, Height low,
                                 Height high, TimeMs time) {
    // The steps double until one goes too far, and halve from then on.
    for (std::uint64_t step = 1; low < high; step *= 2) {
        step = std::min(step, (high.value - low.value + 1) / 2);
        const Height tried{low.value + step};
        SANQUAN_TRY_ASSIGN(const TimeMs found, load_block_time(chain, blocks, tried));
        if (found <= time) {
            low = tried;
        } else {
            high = Height{tried.value - 1};
        }
    }
    return low;
}

Result<std::optional<BlockDrop>> plan_drop(const Genesis& genesis, const BlockStore& blocks,
                                           const ReadView& state, Height limit) {
    const Height first = blocks.first_height().value_or(Height{});
    BlockDrop drop{first, {}, {}};
    std::size_t dropped = 0;
    for (Height gone = first; gone < limit && dropped < kDropTransactionsMax &&
                              drop.first.value - first.value < kDropBlocksMax;
         gone = gone.next()) {
        SANQUAN_TRY(add_transaction_ids(genesis.chain, blocks, gone, drop.transactions));
        SANQUAN_TRY_ASSIGN(const bool may_be_first, has_own_certificate(blocks, gone.next()));
        if (may_be_first) {
            drop.first = gone.next();
            dropped = drop.transactions.size();
        }
    }
    if (drop.first == first) {
        return std::nullopt;
    }
    drop.transactions.resize(dropped);
    const contracts::EpochSpan epoch = contracts::epoch_at(state, drop.first);
    if (epoch.first > first && epoch.validators.epoch.value > 0) {
        SANQUAN_TRY_ASSIGN(const Bytes trust,
                           load_trust_file(genesis, blocks, state, epoch.validators.epoch));
        SANQUAN_TRY_ASSIGN(drop.extra, make_epoch_end_entries(trust));
    }
    return std::optional(std::move(drop));
}

}  // namespace sanquan::node
