#include "tests/unit/node/last_blocks.h"

#include <algorithm>
#include <future>

#include "consensus/leader_schedule.h"
#include "contracts/genesis_state.h"
#include "node/base/wall_clock.h"

namespace sanquan::testing {

LastBlocks::LastBlocks(const Genesis& genesis, const node::NodeConfig& config,
                       const node::RestartPoint& end)
    : genesis_(genesis), view_(end.view) {
    const Chain& chain = genesis.chain;
    StateOptions options;
    options.hash = chain.hash;
    options.reappends_per_entry = genesis.message.state_reappends_per_entry();
    state_ = StateStore::open(posix_env(), config.data_dir / "state", options).value();
    blocks_ =
        BlockStore::open(open_leveldb(config.data_dir / "blocks").value(), chain.hash).value();
    recorder_ = node::VoteRecorder::open(posix_env(), config.data_dir / "votes", chain).value();
    node::ExecutorEvents events;
    events.on_final = [](const node::SharedExecution&) {};
    executor_ = std::make_unique<node::Executor>(
        node::ExecutorParts{chain,
                            *state_,
                            *blocks_,
                            pool_,
                            workers_,
                            [](const PublicKey& key, ByteView message, ByteView signature) {
                                return verify(key, message, signature).has_value();
                            },
                            {},
                            {},
                            node::wall_clock},
        std::move(events));
    SANQUAN_ASSERT(executor_
                       ->recover({genesis.bytes, genesis_header(genesis),
                                  contracts::genesis_state(genesis).value()})
                       .has_value());
    const auto& known = recorder_->blocks();
    for (BlockDigest at = end.block; at != executor_->head()->digest;) {
        const auto block = std::find_if(known.begin(), known.end(),
                                        [&](const auto& one) { return one->digest == at; });
        SANQUAN_ASSERT(block != known.end());
        path_.insert(path_.begin(), *block);
        memory_.keep(*block);
        at = (*block)->header.parent;
    }
}

node::SharedBlock LastBlocks::make(const std::vector<node::SharedBlock>& parents,
                                   const std::vector<Bytes>& transactions) {
    const auto executed = executor_->execute_above_head(parents).value();
    const node::SharedExecution parent = executed.empty() ? executor_->head() : executed.back();
    const Chain& chain = genesis_.chain;
    Block block;
    block.transactions = transactions;
    view_ = view_.next();
    block.header = node::child_header(chain, *parent, view_);
    block.header.proposer = consensus::leader_of(
        block.header.epoch, view_,
        static_cast<std::uint16_t>(
            parent->epochs->at(block.header.height).validators.validators.size()));
    block.header.time = std::max(parent->time().next(), node::wall_clock());
    block.header.transactions_root = node::transactions_root(chain.hash, transactions);
    block.header_bytes = encode_header(block.header);
    block.digest = block_digest(chain, block.header_bytes);
    block.raw = encode_block(block.header_bytes, transactions);
    auto made = std::make_shared<const Block>(std::move(block));
    memory_.keep(made);
    return made;
}

node::SharedBlock LastBlocks::add(const std::vector<Bytes>& transactions) {
    path_.push_back(make(path_, transactions));
    SANQUAN_ASSERT(executor_->execute_above_head(path_).has_value());
    return path_.back();
}

node::SharedBlock LastBlocks::add_beside() { return make({path_.begin(), path_.end() - 1}, {}); }

void LastBlocks::vote(consensus::VoteKind kind, View view, const node::SharedBlock& block) {
    record(consensus::Vote{block->header.epoch, view, kind, block->digest}, block->digest);
}

void LastBlocks::record(const consensus::Record& record, std::optional<BlockDigest> block) {
    const auto missing = recorder_->persist(
        {{consensus::encode_record(record), block}},
        [&](const BlockDigest& digest) { return memory_.find(digest); }, memory_);
    SANQUAN_ASSERT(missing && missing->empty());
}

void LastBlocks::finalize(View view) { finalize(view, *path_.back()); }

void LastBlocks::finalize_below(View view) { finalize(view, *make(path_, {})); }

void LastBlocks::finalize(View view, const Block& certified) {
    // Whoever opens the directory trusts what is stored in it.
    const consensus::Certificate certificate{
        {certified.header.epoch, view, consensus::VoteKind::kFinalize, certified.digest},
        {{ReplicaIndex{0}, "signature"}}};
    std::vector<BlockDigest> digests;
    for (const node::SharedBlock& block : path_) {
        digests.push_back(block->digest);
    }
    const auto stored = std::make_shared<std::promise<bool>>();
    auto answer = stored->get_future();
    executor_->start();
    executor_->commit(std::move(digests), node::encode_certificate(certificate),
                      [stored](bool ok) { stored->set_value(ok); });
    SANQUAN_ASSERT(answer.wait_for(std::chrono::seconds(20)) == std::future_status::ready &&
                   answer.get());
}

}  // namespace sanquan::testing
