// Which operations touched which record: the gateway's own index over finalized blocks, built when
// first asked.
//
// Not part of the ledger: it can be deleted and is built again, as it is when it is found to be of
// another chain, ahead of the ledger, or of blocks that this node has lost. Each question first reads the blocks that are new since the
// last one, for a bounded time; while one of them reads many, the others answer from what there is. Thread-safe.
#pragma once

#include <atomic>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "ledger/store/kv_store.h"
#include "node/ledger_service.h"

namespace sanquan::node {

struct HistoryPlace {
    Height height;
    std::uint32_t transaction = 0;  // index in the block
    std::uint32_t operation = 0;    // index in the transaction
};

// SECURITY: anybody can name an asset in a refused operation, so readers need lists that such operations stay out of.
// The value is the first byte of the list's keys.
enum class HistoryList : char {
    kAll = 'e',
    kDone = 'd',      // accepted and not rolled back
    kPayments = 'p',  // settlements and sales of ownership among those
};

struct HistoryPage {
    std::vector<HistoryPlace> places;  // in ledger order
    std::string next_cursor;           // empty: no more
    Height indexed_to;                 // blocks above are not in the index yet; ask again
    Height indexed_from{1};            // blocks below are not on this node, which began later
};

// The cursor after `place`.
std::string cursor_after(const HistoryPlace& place);

class HistoryIndex {
  public:
    HistoryIndex(LedgerService& ledger, std::unique_ptr<KvStore> store);

    // Operations that name `subject` (an id of an asset, grant, listing, order, …) or created it,
    // after `cursor`. kBadRequest (cursor), kIo, kCorrupt.
    Result<HistoryPage> find(const std::string& subject, const std::string& cursor,
                             std::size_t limit, HistoryList list = HistoryList::kAll);

  private:
    // Adds what is new, unless somebody else is at it and has a long way to go.
    Status refresh();
    Status load();
    [[nodiscard]] Result<bool> has_lost_blocks(std::uint64_t indexed) const;
    Status clear();
    Status catch_up();
    Status index_block(Height height, KvBatch& batch);

    LedgerService& ledger_;
    std::unique_ptr<KvStore> store_;
    std::mutex mutex_;                        // held by whoever adds to the index
    std::atomic<std::uint64_t> indexed_ = 0;  // blocks
    std::atomic<bool> is_loaded_ = false;
    std::atomic<std::uint64_t> from_ = 1;  // the first of them that is on this node
};

}  // namespace sanquan::node
