// Files the rows of each block under their parties, assets, kinds and deals (index_keys.h). One thread at a time.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "ledger/state/key_numbers.h"
#include "ledger/state/read_view.h"
#include "ledger/store/kv_store.h"
#include "node/reports/journal/row.h"

namespace sanquan::node {

class RowFiler {
  public:
    // The index holds the blocks up to `resumed_after` already.
    explicit RowFiler(Height resumed_after) : resumed_after_(resumed_after) {}

    // Heights must rise. `state` is that of the block, or a later one.
    void add(Height height, const std::vector<journal::Row>& rows, const ReadView& state,
             KvBatch& batch);

  private:
    void file_row(const journal::Row& row, const ReadView& state, KvBatch& batch);
    void file_block(char list, std::string_view name, KvBatch& batch);
    void file_key(char list, std::string_view name, std::string_view rest, KvBatch& batch);

    Height resumed_after_;
    Height height_;
    Bytes span_;
    Bytes key_;                                  // reused, because most keys are filed already
    KeyNumbers keys_;                            // without a value, that this span has written
    KeyNumbers terms_;                           // that this span has filed blocks under
    std::vector<std::uint32_t> blocks_without_;  // for each of those terms
};

}  // namespace sanquan::node
