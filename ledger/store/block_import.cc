#include "ledger/store/block_import.h"

#include "ledger/base/assert.h"

namespace sanquan {
namespace {

constexpr std::size_t kItemsPerBatch = 10'000;

}  // namespace

Result<std::unique_ptr<BlockImport>> BlockImport::open(std::unique_ptr<KvStore> kv,
                                                       HashAlgorithm hash) {
    std::unique_ptr<BlockImport> import(new BlockImport(std::move(kv), hash));
    SANQUAN_TRY_ASSIGN(const std::optional<Bytes> begun, import->kv_->get("J"));
    if (begun) {
        SANQUAN_TRY_ASSIGN(import->here_, decode_heights(*begun));
    }
    return import;
}

std::optional<Height> BlockImport::first_height() const {
    return here_ ? std::optional(here_->first) : std::nullopt;
}

Result<Bytes> BlockImport::block(Height height) const {
    SANQUAN_TRY_ASSIGN(std::optional<Bytes> block, kv_->get(number_key('b', height.value)));
    return block ? Result<Bytes>(*std::move(block))
                 : fail(Code::kCorrupt, "an imported block is gone");
}

Status BlockImport::add(const std::vector<PastBlock>& blocks, const MerkleFrontier& before) {
    SANQUAN_ASSERT(!blocks.empty());
    const Height last = blocks.back().block.height;
    SANQUAN_ASSERT(!here_ || last.next() == here_->first);
    KvBatch batch;
    for (const PastBlock& past : blocks) {
        put_block(batch, past.block);
        if (!past.has_receipts) {
            batch.put(number_key('r', past.block.height.value),
                      encode_receipts_root(past.receipts_root));
        }
    }
    StoredHeights here{blocks.front().block.height, here_ ? here_->last : last, before};
    batch.put("J", encode_heights(here));
    SANQUAN_TRY(kv_->write(batch, /*sync=*/true));
    here_ = std::move(here);
    return {};
}

Status BlockImport::finish(const FinalizedBlock& genesis, const MerkleTreeHead& history) {
    SANQUAN_ASSERT(here_.has_value());
    MerkleFrontier frontier = here_->frontier;
    KvBatch batch;
    const auto put = [&](const std::vector<MerkleNode>& nodes) {
        for (const MerkleNode& node : nodes) {
            batch.put(node_key(node.position), node.digest.view());
        }
    };
    put(nodes_of(frontier));
    for (Height height = here_->first; height <= here_->last; height = height.next()) {
        SANQUAN_TRY_ASSIGN(const auto digest, kv_->get(number_key('d', height.value)));
        if (!digest) {
            return fail(Code::kCorrupt, "an imported block is gone");
        }
        put(frontier.append(merkle_leaf_hash(hash_, *digest)));
        if (batch.items().size() >= kItemsPerBatch) {
            SANQUAN_TRY(kv_->write(batch, /*sync=*/true));
            batch = {};
        }
    }
    if (frontier.head() != history) {
        return fail(Code::kCorrupt, "the imported blocks lead to another history");
    }
    put_block(batch, genesis);
    batch.put("M", encode_meta(hash_));
    batch.put("H", encode_heights({here_->first, here_->last, frontier}));
    // ORDER: from this batch on it is a block store.
    batch.erase("J");
    return kv_->write(batch, /*sync=*/true);
}

}  // namespace sanquan
