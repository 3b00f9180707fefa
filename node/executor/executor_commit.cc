// Executor, second half: making blocks durable, catching up, and putting the stores right at start.
#include <algorithm>
#include <limits>

#include "contracts/apply_block.h"
#include "contracts/governance/restart.h"
#include "ledger/base/limits.h"
#include "node/base/log.h"
#include "node/executor/executor.h"
#include "node/mempool/admission.h"

namespace sanquan::node {
namespace {

constexpr std::uint64_t kRulesWarningEveryMs = 60'000;
constexpr std::uint64_t kExpireEveryMs = 1'000;
// So many certified blocks share their syncs. With more, a crash could leave the state further ahead than recover() allows.
constexpr std::size_t kBlocksPerSyncMax = limits::kUnfinalizedDepthMax;
constexpr std::size_t kBytesPerSyncMax = 4U << 20U;

FinalizedBlock stored_form(const ExecutedBlock& block, const Bytes& certificate) {
    FinalizedBlock stored;
    stored.height = block.height();
    stored.digest = block.digest;
    stored.block = block.raw;
    stored.certificate = certificate;
    stored.receipts = block.receipts;
    for (const SharedTransaction& transaction : block.transactions) {
        stored.transactions.push_back(transaction->id);
    }
    return stored;
}

Status mark_rules(const ExecutorParts& parts, const ReadView& state) {
    const Height end{std::numeric_limits<std::uint64_t>::max()};
    return contracts::rules_at(state, end) == kFirstRules ? Status() : parts.mark_later_rules();
}

}  // namespace

void Executor::commit(std::vector<BlockDigest> blocks, Bytes certificate,
                      std::function<void(bool)> done) {
    strand_.post([this, blocks = std::move(blocks), certificate = std::move(certificate),
                  done = std::move(done)] {
        if (!finish_commit()) {
            return;
        }
        bool stored = false;
        std::vector<SharedExecution> ready;
        for (const BlockDigest& digest : blocks) {
            const auto block = find(digest);
            if (block == nullptr || block->height() <= final_->height()) {
                // Caught up meanwhile; anything else would be a commit of what is not executed.
                const auto place = parts_.blocks.find_block(digest);
                if (!place && place.error().code != Code::kNotFound) {
                    fail_for_good(place.error());
                    return;
                }
                if (!place && parts_.blocks.pruned_to().value > 0) {
                    continue;  // and pruned already
                }
                SANQUAN_ASSERT(place.has_value());
                const auto held = parts_.blocks.certificate(*place);
                if (!held) {
                    fail_for_good(held.error());
                    return;
                }
                stored = *held == certificate;
                continue;
            }
            ready.push_back(block);
        }
        if (ready.empty()) {
            done(stored);
            return;
        }
        take_as_final(ready);
        const auto tell = [this, last = ready.back()->digest, done](const Status& status) {
            // ORDER: before the answer, so that whatever the answer sets off finds the commit followed up.
            strand_.post([this, last] {
                if (!committer_.blocks().empty() && final_->digest == last) {
                    finish_commit();
                }
            });
            if (status) {
                done(true);
            }
        };
        committer_.begin(
            ready, [this, ready, certificate] { return store(ready, certificate); }, tell);
    });
}

bool Executor::finish_commit() {
    return committer_.blocks().empty() ? !failed_ : follow_up(committer_.finish()) && !failed_;
}

bool Executor::commit_together(const std::vector<SharedExecution>& blocks,
                               const Bytes& certificate) {
    if (blocks.empty()) {
        return true;
    }
    SANQUAN_ASSERT(committer_.blocks().empty());
    take_as_final(blocks);
    return follow_up(store(blocks, certificate));
}

// ORDER: before the blocks are stored. A rival that shares a transaction with one of them would otherwise be found invalid,
// and a certified block that is invalid means that this node has diverged.
void Executor::take_as_final(const std::vector<SharedExecution>& blocks) {
    final_ = blocks.back();
    for (const SharedExecution& block : blocks) {
        if (built_as_ == std::pair{block->header.epoch, block->header.proposer}) {
            batch_divisor_ = std::max<std::size_t>(1, batch_divisor_ / 2);
        }
    }
    drop_conflicting();
}

Status Executor::store(const std::vector<SharedExecution>& blocks, const Bytes& certificate) {
    const auto began = Strand::Clock::now();
    // ORDER: the state log first, then one synced batch with everything else (D6): a crash between them leaves the
    // state ahead of the blocks, which recover() undoes.
    SANQUAN_TRY(mark_rules(parts_, *blocks.back()->state));
    std::vector<std::shared_ptr<const StateVersion>> states;
    std::vector<FinalizedBlock> stored;
    for (const SharedExecution& block : blocks) {
        states.push_back(block->state);
        stored.push_back(stored_form(*block, certificate));
    }
    SANQUAN_TRY(parts_.state.commit_all(states));
    SANQUAN_TRY(parts_.blocks.append(stored));
    counters_.commit_us += static_cast<std::uint64_t>(
        std::chrono::duration_cast<std::chrono::microseconds>(Strand::Clock::now() - began)
            .count());
    const SharedExecution replaced = head();  // freed here, after the clients have their answers
    set_head(blocks);
    for (const SharedExecution& block : blocks) {
        events_.on_final(block);
    }
    return {};
}

bool Executor::follow_up(const Status& stored) {
    if (!stored) {
        fail_for_good(stored.error());
        return false;
    }
    for (auto& retry : std::exchange(too_deep_, {})) {
        retry();
    }
    if (const Status known = watch_rules(); !known) {
        fail_for_good(known.error());  // these blocks are durable, but no more follow
    }
    return true;
}

Status Executor::watch_rules() {
    const auto upgrade = contracts::upgrade_after(*final_->state, final_->height());
    if (!upgrade) {
        return {};
    }
    const Status known = contracts::check_rules_known(*final_->state, upgrade->first);
    if (!known && final_->time().value >= rules_warned_at_.value + kRulesWarningEveryMs) {
        rules_warned_at_ = final_->time();
        log(LogLevel::kWarn, "upgrade_needed",
            {{"stops_before_height", upgrade->first}, {"action", known.error().context}});
    }
    return upgrade->first == final_->height().next() ? known : Status();
}

// The last of `blocks` is the new head.
void Executor::set_head(const std::vector<SharedExecution>& blocks) {
    const SharedExecution& block = blocks.back();
    {
        const std::lock_guard lock(head_mutex_);
        head_ = block;
        std::erase_if(on_their_way_,
                      [&](const OnItsWay& item) { return item.height <= block->height(); });
    }
    for (const SharedExecution& one : blocks) {
        parts_.pool.remove(one->ids);
    }
    // A look at the whole pool, so not at every block.
    if (block->time().value >= pool_expired_at_.value + kExpireEveryMs) {
        pool_expired_at_ = block->time();
        std::vector<std::pair<TransactionId, Error>> expired;
        for (const TransactionId& id : parts_.pool.expire(block->time())) {
            expired.emplace_back(id, Error{Code::kExpired, "it found no block in time"});
        }
        if (!expired.empty()) {
            events_.on_evicted(expired);
        }
    }
}

void Executor::drop_conflicting() {
    // Keep the head and its descendants: in height order a block's parent is judged before it.
    std::vector<SharedExecution> blocks;
    blocks.reserve(tree_.size());
    for (const auto& [digest, block] : tree_) {
        blocks.push_back(block);
    }
    std::sort(blocks.begin(), blocks.end(),
              [](const auto& a, const auto& b) { return a->height() < b->height(); });
    std::map<BlockDigest, SharedExecution> kept;
    kept[final_->digest] = final_;
    for (const SharedExecution& block : blocks) {
        if (block->height() > final_->height() && kept.contains(block->header.parent)) {
            kept[block->digest] = block;
        }
    }
    tree_ = std::move(kept);
    const Height height = final_->height();
    std::erase_if(checked_, [&](const auto& item) { return item.second.height <= height; });
    std::erase_if(impossible_, [&](const auto& item) { return item.second <= height; });
    std::vector<Resume> lost;
    for (auto& [parent, list] : waiting_) {
        std::erase_if(list, [&](Waiting& waiting) {
            const bool over = waiting.height <= height;
            if (over) {
                lost.push_back(std::move(waiting.resume));
            }
            return over;
        });
    }
    std::erase_if(waiting_, [](const auto& item) { return item.second.empty(); });
    for (const Resume& resume : lost) {
        resume(nullptr);
    }
}

void Executor::append_certified(std::vector<SharedBlock> blocks, Bytes certificate,
                                std::function<void(Status)> done) {
    strand_.post([this, blocks = std::move(blocks), certificate = std::move(certificate),
                  done = std::move(done)] { done(append_all(blocks, certificate)); });
}

Status Executor::append_all(const std::vector<SharedBlock>& blocks, const Bytes& certificate) {
    if (!finish_commit()) {
        return fail(Code::kStopping, "storage failed");
    }
    Status failure;
    auto next = std::find_if(blocks.begin(), blocks.end(), [&](const SharedBlock& block) {
        return block->header.height > final_->height();
    });
    while (next != blocks.end() && failure) {
        std::vector<SharedExecution> together;
        std::size_t bytes = 0;
        for (; next != blocks.end() && together.size() < kBlocksPerSyncMax &&
               bytes < kBytesPerSyncMax;
             ++next) {
            auto executed =
                execute_certified(**next, together.empty() ? *final_ : *together.back());
            if (!executed) {
                failure = tl::unexpected(executed.error());
                break;
            }
            bytes += (*next)->raw.size();
            together.push_back(std::move(*executed));
        }
        // What went before a block that cannot be executed is final all the same.
        if (failed_ || !commit_together(together, certificate)) {
            return fail(Code::kStopping, "storage failed");
        }
    }
    return failure;
}

Result<SharedExecution> Executor::execute_certified(const Block& block,
                                                    const ExecutedBlock& parent) {
    if (block.header.parent != parent.digest) {
        return fail(Code::kBlockInvalid, "the range does not continue this node's chain");
    }
    SANQUAN_TRY_ASSIGN(const bool executed, execute_now(block, parent));
    if (!executed) {
        return fail(Code::kDiverged, "certified block " +
                                         std::to_string(block.header.height.value) +
                                         " cannot be executed here");
    }
    return find(block.digest);
}

Status Executor::recover(const GenesisBlock& genesis) {
    if (!parts_.blocks.height()) {
        SANQUAN_TRY(recover_genesis(genesis));
    } else {
        SANQUAN_TRY(recover_heights(genesis));
    }
    const Height height = *parts_.blocks.height();
    SANQUAN_TRY(mark_rules(parts_, *parts_.state.head()));
    SANQUAN_TRY(contracts::check_rules_known(*parts_.state.head(), height.next()));
    SANQUAN_TRY_ASSIGN(auto head, load_stored(height, genesis));
    tree_[head->digest] = head;
    log(LogLevel::kInfo, "ledger_open",
        {{"height", height}, {"state_root", head->state->root().hex()}});
    final_ = head;
    const std::lock_guard lock(head_mutex_);
    head_ = std::move(head);
    return {};
}

Status Executor::recover_genesis(const GenesisBlock& genesis) {
    // A crash between the two writes of the first start leaves the state of genesis and no block.
    if (parts_.state.height().value > 0) {
        return fail(Code::kCorrupt,
                    "the state is at height " + std::to_string(parts_.state.height().value) +
                        " and no block is stored: blocks/ was lost; put it back, or keep the "
                        "directory and run `sanquan-node repair --config node.toml`");
    }
    SANQUAN_TRY(recover_genesis_state(genesis));
    FinalizedBlock stored;
    stored.height = Height{0};
    stored.digest = genesis_block_digest(parts_.chain);
    stored.block = genesis.raw;
    return parts_.blocks.append(stored);
}

Status Executor::recover_genesis_state(const GenesisBlock& genesis) {
    if (parts_.state.head()->live_keys() > 0) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const auto state,
                       parts_.state.extend(parts_.state.head(), Height{0}, genesis.writes));
    return parts_.state.commit(state);
}

Status Executor::recover_heights(const GenesisBlock& genesis) {
    const Height stored = *parts_.blocks.height();
    if (parts_.state.height().next() < parts_.blocks.first_height()) {
        return fail(Code::kCorrupt,
                    "the state is at height " + std::to_string(parts_.state.height().value) +
                        " and the blocks begin at " +
                        std::to_string(parts_.blocks.first_height()->value) +
                        ": state/ was lost. Keep blocks/, which may be the only copy, and run "
                        "`sanquan-node repair --config node.toml`");
    }
    // No crash leaves the state further ahead than the blocks of one batch.
    if (parts_.state.height().value > stored.value + limits::kUnfinalizedDepthMax + 1) {
        return fail(Code::kCorrupt,
                    "state/ reaches block " + std::to_string(parts_.state.height().value) +
                        ", but blocks/ ends at " + std::to_string(stored.value) +
                        ": the disk lost confirmed writes; see docs/operate/recover.md");
    }
    // A state log that lost everything is made again from the blocks.
    SANQUAN_TRY(recover_genesis_state(genesis));
    if (parts_.state.height() > stored) {
        log(LogLevel::kWarn, "state_cut_back", {{"from", parts_.state.height()}, {"to", stored}});
        SANQUAN_TRY(parts_.state.truncate_to(stored));
    }
    while (parts_.state.height() < stored) {
        const Height height = parts_.state.height().next();
        SANQUAN_TRY(contracts::check_rules_known(*parts_.state.head(), height));
        log(LogLevel::kInfo, "block_executed_again", {{"height", height}});
        SANQUAN_TRY_ASSIGN(const auto block, stored_without_state(height, genesis));
        if (block->header.state_root != parts_.state.head()->root()) {
            return fail(Code::kStateMismatch,
                        "block " + std::to_string(height.value) + " was made on state " +
                            block->header.state_root.hex() + ", the stored one is " +
                            parts_.state.head()->root().hex());
        }
        std::vector<const Transaction*> pointers;
        for (const SharedTransaction& transaction : block->transactions) {
            pointers.push_back(transaction.get());
        }
        const auto parent = parts_.state.head();
        const auto result = contracts::apply_block(
            contracts::context_of(*parent, parts_.chain, block->header, pointers), pointers,
            *parent);
        if (merkle_root_of_leaves(parts_.chain.hash, result.receipts) != block->receipts_root) {
            return fail(Code::kStateMismatch, "block " + std::to_string(height.value) +
                                                  " gives other receipts than the stored ones");
        }
        SANQUAN_TRY_ASSIGN(const auto state, parts_.state.extend(parent, height, result.writes));
        SANQUAN_TRY(parts_.state.commit(state));
    }
    return {};
}

Result<SharedExecution> Executor::stored_without_state(Height height, const GenesisBlock& genesis) {
    ExecutedBlock block;
    SANQUAN_TRY_ASSIGN(block.raw, parts_.blocks.block(height));
    SANQUAN_TRY_ASSIGN(block.receipts_root, parts_.blocks.receipts_root(height));
    if (height == Height{0}) {
        if (block.raw != genesis.raw) {
            return fail(Code::kWrongChainDirectory, "the stored genesis is another one");
        }
        block.digest = genesis_block_digest(parts_.chain);
        block.header = genesis.header;
        return std::make_shared<const ExecutedBlock>(std::move(block));
    }
    SANQUAN_TRY_ASSIGN(const Block decoded, decode_block(block.raw, parts_.chain));
    block.digest = decoded.digest;
    block.header = decoded.header;
    for (const Bytes& raw : decoded.transactions) {
        SANQUAN_TRY_ASSIGN(auto transaction, decode_transaction(raw, parts_.chain));
        block.ids.push_back(transaction.id);
        block.transactions.push_back(std::make_shared<const Transaction>(std::move(transaction)));
    }
    std::sort(block.ids.begin(), block.ids.end());
    return std::make_shared<const ExecutedBlock>(std::move(block));
}

Result<SharedExecution> Executor::load_stored(Height height, const GenesisBlock& genesis) {
    SANQUAN_TRY_ASSIGN(const auto stored, stored_without_state(height, genesis));
    ExecutedBlock block = *stored;
    block.state = parts_.state.head();
    block.epochs = EpochPlan::read(parts_.chain, *block.state);
    block.history = parts_.blocks.history_frontier();
    block.signers = std::make_shared<const Signers>();
    return std::make_shared<const ExecutedBlock>(std::move(block));
}

}  // namespace sanquan::node
