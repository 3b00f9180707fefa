#include "node/scrub/lost_records.h"

#include <algorithm>
#include <utility>

#include "contracts/governance/epochs.h"
#include "ledger/proof/big_endian.h"
#include "ledger/proof/merkle.h"
#include "ledger/store/block_records.h"
#include "node/catchup/epoch_ends.h"
#include "node/executor/block_rules.h"
#include "node/service/execute_again.h"
#include "node/service/past_view.h"

namespace sanquan::node {
namespace {

constexpr std::size_t kLostScanKeys = 256;

tl::unexpected<Error> cannot_restore(const std::string& what) {
    return fail(Code::kCorrupt, what + " cannot be made again");
}

class RecordRestorer {
  public:
    RecordRestorer(const RepairParts& parts, KvStore& kv, const BlockStore& copy,
                   const LostSpans& lost)
        : parts_(parts),
          chain_(parts.genesis.chain),
          kv_(kv),
          copy_(copy),
          lost_(lost),
          first_(copy.first_height().value_or(Height{})),
          last_(copy.height().value_or(Height{})) {}

    Result<std::vector<RecordChange>> run() {
        // ORDER: downwards, because each block names the digest and the receipts of the one before it.
        for (Height height = last_; height.value > 0 && height >= first_; --height.value) {
            SANQUAN_TRY(parts_.goes_on(0));
            SANQUAN_TRY(restore_block(height));
        }
        FinalizedBlock genesis;
        genesis.digest = genesis_block_digest(chain_);
        genesis.block = parts_.genesis.bytes;
        SANQUAN_TRY(put_missing_parts(genesis));
        SANQUAN_TRY(lost_.touch("n") ? restore_history() : Status());
        if (first_.value > 0) {
            SANQUAN_TRY(lost_.touch("x") ? check_epoch_ends() : Status());
            for (const KeySpan& span : lost_.spans) {
                SANQUAN_TRY(erase_revived(span));
            }
        }
        return std::move(changes_);
    }

  private:
    Result<bool> is_missing(const Bytes& key) const {
        if (!lost_.touch(key)) {
            return false;
        }
        return kv_.get(key).map([](const std::optional<Bytes>& value) { return !value; });
    }

    Status put_if_missing(const Bytes& key, ByteView value, Height height) {
        SANQUAN_TRY_ASSIGN(const bool missing, is_missing(key));
        if (!missing) {
            return {};
        }
        KvBatch batch;
        batch.put(key, value);
        changes_.push_back({batch.items().front(), height});
        return kv_.write(batch, /*sync=*/false);
    }

    Status put_missing_parts(const FinalizedBlock& block) {
        KvBatch all;
        put_block(all, block);
        for (const KvBatch::Item& item : all.items()) {
            SANQUAN_TRY(put_if_missing(item.key, item.value, block.height));
        }
        return {};
    }

    Result<Block> stored_block(Height height) const {
        SANQUAN_TRY_ASSIGN(Bytes raw, (height > last_ ? parts_.blocks : copy_).block(height));
        return decode_block(std::move(raw), chain_);
    }

    Result<BlockDigest> known_digest(Height height) const {
        if (auto digest = (height > last_ ? parts_.blocks : copy_).digest(height)) {
            return digest;
        }
        if (const auto block = stored_block(height)) {
            return block->digest;
        }
        return stored_block(height.next()).map([](const Block& child) {
            return child.header.parent;
        });
    }

    // SECURITY: retired keys could certify another chain, so the certified block must be one of this node's too.
    Result<CheckedRange> fetch(Height height, bool needs_certificate) const {
        SANQUAN_TRY_ASSIGN(const BlockDigest digest, known_digest(height));
        const ValidatorSet validators =
            contracts::epoch_at(*parts_.state->head(), height).validators;
        return parts_.source->fetch(height, validators, [&](const CheckedRange& range) {
            return range.blocks.front()->digest == digest &&
                   (!needs_certificate ||
                    (!range.is_restart &&
                     known_digest(range.last.height) == range.certificate.subject.digest));
        });
    }

    Status restore_block(Height height) {
        std::string missing;
        for (const char letter : {'b', 'c', 'd', 'r'}) {
            SANQUAN_TRY_ASSIGN(const bool is_gone, is_missing(number_key(letter, height.value)));
            missing.append(is_gone ? 1 : 0, letter);
        }
        if (missing.empty() && !lost_.touch("i") && !lost_.touch("t")) {
            return {};
        }
        const auto lacks = [&](char letter) { return missing.find(letter) != std::string::npos; };
        FinalizedBlock whole;
        whole.height = height;
        Result<Block> block = stored_block(height);
        if (lacks('b') || lacks('c')) {
            // A block that came with a snapshot needs no certificate.
            const bool may_lack =
                height < parts_.state->history_from() && parts_.blocks.pruned_to() == Height{};
            SANQUAN_TRY_ASSIGN(const CheckedRange range, fetch(height, lacks('c') && !may_lack));
            block = *range.blocks.front();
            whole.certificate = may_lack ? Bytes() : encode_certificate(range.certificate);
        }
        SANQUAN_TRY(block);
        whole.digest = block->digest;
        whole.block = block->raw;
        for (std::size_t i = 0; lost_.touch("t") && i < block->transactions.size(); ++i) {
            SANQUAN_TRY_ASSIGN(const Transaction transaction,
                               decode_transaction(block->transactions[i], chain_));
            whole.transactions.push_back(transaction.id);
        }
        if (lacks('r') && height <= parts_.state->history_from()) {
            SANQUAN_TRY_ASSIGN(const Block child, stored_block(height.next()));
            SANQUAN_TRY(put_if_missing(number_key('r', height.value),
                                       encode_receipts_root(child.header.receipts_root), height));
        } else if (lacks('r')) {
            SANQUAN_TRY_ASSIGN(whole.receipts, receipts_of(*block));
        }
        return put_missing_parts(whole);
    }

    Result<std::vector<Bytes>> receipts_of(const Block& block) const {
        const Height height = block.header.height;
        SANQUAN_TRY_ASSIGN(const auto before,
                           PastView::open(parts_.state->head(), Height{height.value - 1}));
        SANQUAN_TRY_ASSIGN(auto result, execute_again(chain_, block, *before));
        SANQUAN_TRY(before->failure());
        SANQUAN_TRY_ASSIGN(const Block child, stored_block(height.next()));
        if (merkle_root_of_leaves(chain_.hash, result.receipts) != child.header.receipts_root) {
            return cannot_restore("the receipts of block " + std::to_string(height.value));
        }
        return std::move(result.receipts);
    }

    Status restore_history() {
        auto frontier = copy_.history_frontier(first_.value);
        for (Height height = first_; frontier && height <= last_; height = height.next()) {
            SANQUAN_TRY(parts_.goes_on(0));
            SANQUAN_TRY_ASSIGN(const BlockDigest digest, copy_.digest(height));
            for (const MerkleNode& node :
                 frontier->append(merkle_leaf_hash(chain_.hash, digest.view()))) {
                SANQUAN_TRY(put_if_missing(node_key(node.position), node.digest.view(), Height{}));
            }
        }
        return frontier && frontier->head() == copy_.history()
                   ? Status()
                   : cannot_restore("the history before this node's first block");
    }

    Status check_epoch_ends() const {
        const auto state = parts_.state->head();
        const Epoch epoch = contracts::epoch_at(*state, last_).validators.epoch;
        return load_trust_file(parts_.genesis, copy_, *state, epoch)
                   ? Status()
                   : cannot_restore("the ends of epochs before this node's first block");
    }

    // A table may have lost the deletions of pruned records, whose values lie in older tables.
    Status erase_revived(const KeySpan& span) {
        KvRange range{{}, span.first.substr(0, span.first.size() - 1), kLostScanKeys};
        for (;;) {
            SANQUAN_TRY(parts_.goes_on(0));
            SANQUAN_TRY_ASSIGN(const auto page, kv_.scan(range));
            for (const auto& [key, value] : page) {
                const bool is_index = key.starts_with('i') || key.starts_with('t');
                const ByteView number = is_index ? ByteView(value) : ByteView(key).substr(1);
                const bool has_height =
                    (is_index || key.find_first_of("bcdr") == 0) && number.size() >= 8;
                if (const Height height{has_height ? load_u64(number) : 0};
                    height.value > 0 && height < first_) {
                    changes_.push_back({{key, {}, /*is_put=*/false}, height});
                }
            }
            if (page.size() < range.limit || (span.last && page.back().first > *span.last)) {
                return {};
            }
            range.after = page.back().first;
        }
    }

    const RepairParts& parts_;
    const Chain& chain_;
    KvStore& kv_;
    const BlockStore& copy_;
    const LostSpans& lost_;
    const Height first_;
    const Height last_;
    std::vector<RecordChange> changes_;
};

}  // namespace

Result<std::vector<RecordChange>> restore_block_records(const RepairParts& parts,
                                                        std::unique_ptr<KvStore> copy,
                                                        const LostSpans& lost, Height first,
                                                        Height last) {
    KvStore& kv = *copy;
    KvBatch meta;
    meta.put("M", encode_meta(parts.genesis.chain.hash,
                              /*is_pruned=*/parts.blocks.pruned_to() != Height{}));
    SANQUAN_TRY(kv.write(meta, /*sync=*/false));
    SANQUAN_TRY_ASSIGN(const auto blocks,
                       BlockStore::open(std::move(copy), parts.genesis.chain.hash));
    // The next block writes this record again.
    if (blocks->first_height() < first || blocks->height() < last) {
        return cannot_restore("the record of the store's heights");
    }
    SANQUAN_TRY_ASSIGN(auto changes, RecordRestorer(parts, kv, *blocks, lost).run());
    if (lost.touch("M")) {
        changes.push_back({meta.items().front(), Height{}});
    }
    return changes;
}

}  // namespace sanquan::node
