// The index over final blocks: the journal's rows, and which operations touched which record.
//
// It is no part of the ledger. It is rebuilt when it is missing, damaged, of another chain, ahead of the ledger, or of
// blocks that this node has lost. A question first adds the newest blocks, for a bounded time, and the Follower adds
// them between questions. Thread-safe.
#pragma once

#include <atomic>
#include <chrono>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "node/index/index_store.h"
#include "node/index/index_sweep.h"
#include "node/index/index_writer.h"
#include "node/index/interests.h"
#include "node/ledger_service.h"
#include "node/reports/journal/selection.h"

namespace sanquan::node {

struct HistoryPlace {
    Height height;
    std::uint32_t transaction = 0;  // index in the block
    std::uint32_t operation = 0;    // index in the transaction
};

// SECURITY: anybody can name an asset in a refused operation, so readers need lists that such operations stay out of.
// Each list includes the ones below it. The value is the first byte of its own keys.
enum class HistoryList : char {
    kAll = 'e',
    kDone = 'd',      // accepted and not rolled back
    kPayments = 'p',  // settlements and sales of ownership among those
};

struct HistoryPage {
    std::vector<HistoryPlace> places;  // in ledger order
    std::string next_cursor;           // empty: no more
    Height indexed_to;                 // blocks above are not in the index yet; ask again
    Height indexed_from{1};  // blocks below are not on this node, which began later or prunes
};

void append_place(Bytes& key, const HistoryPlace& place);
Bytes place_bytes(const HistoryPlace& place);
// The cursor after `place`.
std::string cursor_after(const HistoryPlace& place);

class HistoryIndex final : public journal::Journal {
  public:
    using Clock = std::chrono::steady_clock;

    // `folder` is where `store` lies; empty: in memory.
    HistoryIndex(const LedgerService& ledger, std::unique_ptr<KvStore> store,
                 std::filesystem::path folder = {});

    // Operations that name `subject` (an id of an asset, grant, listing, order, …) or created it,
    // after `cursor`. kBadRequest (cursor), kIo, kCorrupt.
    Result<HistoryPage> find(const std::string& subject, const std::string& cursor,
                             std::size_t limit, HistoryList list = HistoryList::kAll);

    // Also kTimeout, with the progress, while the index is far behind the filter's end: ask again.
    Status walk(const journal::Filter& filter, const journal::Visitor& visit) const override;
    // The same for the selected rows alone, unless the selection is null.
    Status walk_selected(const journal::Selection* selection, const journal::Filter& filter,
                         const journal::Visitor& visit) const;
    // As load_interests, in the blocks up to `height` at least; errors as walk().
    Result<Interests> interests_of(const std::string& party, Height height,
                                   const IsOwnAsset& is_own,
                                   const std::set<std::string>& sectors) const;
    // As block_at_distance (index_walk.h), for blocks that the ledger has; errors as walk().
    Result<Height> page_end(Height start, Height last, std::uint64_t size) const;
    // The currencies in which the party's balance has moved, in the blocks up to `height` at least; errors as walk().
    Result<std::set<std::string>> currencies_of(const std::string& party, Height height) const;

    // The first block of a ledger that is pruned, else 0.
    [[nodiscard]] Height pruned_to() const;

    // Adds blocks for about `time`, unless a question is doing so, and erases pruned ones for as long. One thread only.
    Status follow(Clock::duration time);
    [[nodiscard]] Height indexed() const { return Height{indexed_}; }
    // When a question last had to add blocks.
    [[nodiscard]] Clock::time_point last_awaited() const { return last_awaited_; }

  private:
    // Adds blocks up to `target`, unless another question is at it and more than `blocks_max` are missing.
    Status refresh(Height target, std::uint64_t blocks_max) const;
    // The store's generation, once it covers `height`.
    Result<std::uint64_t> reach(Height height) const;
    [[nodiscard]] Status check_generation(std::uint64_t generation) const;
    // kHistoryPruned if the journal begins after `height`.
    [[nodiscard]] Status check_kept(Height height) const;
    Status sweep(Clock::time_point end);
    // These need the mutex.
    Status catch_up(Height target, Clock::time_point end) const;
    Status add_blocks(Height target, Clock::time_point end) const;
    Status load() const;
    void publish() const;

    const LedgerService& ledger_;
    // The index is a cache of the blocks, which even a const question extends.
    mutable IndexStore store_;
    IndexSweep sweep_;
    mutable std::mutex mutex_;  // held by whoever adds to the index
    mutable std::optional<IndexWriter> writer_;
    mutable std::atomic<unsigned> questions_ = 0;  // that hold the mutex or wait for it
    mutable std::atomic<Clock::time_point> last_awaited_ = Clock::time_point::min();
    mutable std::atomic<std::uint64_t> indexed_ = 0;
    mutable std::atomic<std::uint64_t> history_from_ = 1;
    mutable std::atomic<std::uint64_t> rows_from_ = 1;
};

// kTimeout, with the progress, while the index is far behind `height`. An answer that does without pruned blocks must
// not do without those that are only not indexed yet.
Status check_built(const HistoryIndex& index, Height height);

}  // namespace sanquan::node
