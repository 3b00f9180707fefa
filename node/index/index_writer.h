// Turns final blocks into the keys of the history index (index_keys.h). One thread at a time.
#pragma once

#include <set>
#include <string>
#include <utility>

#include "ledger/store/kv_store.h"
#include "node/index/row_filer.h"
#include "node/ledger_service.h"
#include "node/reports/journal/derive.h"

namespace sanquan::node {

// Which blocks an index covers. A node that joined from a snapshot, or prunes, lacks the first ones.
struct IndexExtent {
    Height history_from{1};
    Height rows_from{1};
    Height to;
    std::uint64_t size = 0;  // of the ledger up to `to`, see index_walk.h
};

class IndexWriter {
  public:
    IndexWriter(const LedgerService& ledger, IndexExtent extent,
                std::set<std::string> shared_assets)
        : ledger_(ledger),
          replay_(ledger.replay()),
          extent_(extent),
          filer_(extent.to),
          shared_assets_(std::move(shared_assets)) {}

    // Adds the block after extent().to. After an error, the batch and the writer must be dropped.
    Status add_block(KvBatch& batch);
    // Gives up the blocks before `first`, which are pruned.
    void begin_at(Height first, KvBatch& batch);
    [[nodiscard]] const IndexExtent& extent() const { return extent_; }

  private:
    const LedgerService& ledger_;
    StateReplay replay_;
    IndexExtent extent_;
    RowFiler filer_;
    std::set<std::string> shared_assets_;
    journal::FinalBlock block_;  // the last one
};

}  // namespace sanquan::node
