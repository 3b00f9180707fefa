#include "node/service/state_replay.h"

#include <cstdlib>
#include <shared_mutex>
#include <unordered_map>
#include <utility>
#include <vector>

#include "ledger/state/chain_view.h"

namespace sanquan::node {
namespace {

// A shorter trail is walked again, so that memory goes to busy keys alone.
constexpr std::size_t kTrailEntriesMin = 16;

struct TrailEntry {
    Height height;
    std::uint64_t offset = 0;
};
using Trail = std::vector<TrailEntry>;  // a key's entries that still lie ahead, newest first
using Trails = std::unordered_map<Bytes, Trail>;

class ReplayView final : public ReadView {
  public:
    ReplayView(std::shared_ptr<const StateVersion> head, Height at, std::shared_ptr<Trails> trails,
               std::shared_ptr<const Height> first)
        : head_(std::move(head)),
          base_(*head_->delta().base),
          at_(at),
          trails_(std::move(trails)),
          first_(std::move(first)) {}

    [[nodiscard]] std::optional<Bytes> get(ByteView key) const override {
        // A genesis holds no money. A statement from the beginning would otherwise walk through all of a balance's changes.
        if (at_.value == 0 && split_key(key).table == StateTable::kBalance) {
            return std::nullopt;
        }
        const auto known = trails_->try_emplace(Bytes(key)).first;
        auto value = walk_back(key, known->second);
        if (known->second.size() < kTrailEntriesMin) {
            trails_->erase(known);
        }
        if (!value) {
            base_.environment().on_damage(value.error());
            std::abort();
        }
        return *std::move(value);
    }

  private:
    // The tombstone that ended the key's life of that time, or its current entry.
    [[nodiscard]] Result<std::uint64_t> newest_offset(ByteView key) const {
        std::optional<StatePlaceInLog> place;
        std::uint64_t entries = 0;
        {
            const std::shared_lock lock(base_.mutex());
            const bool is_folded = head_->delta().folded;
            place = is_folded ? base_.index().find(key) : ChainView(*head_).find(key);
            entries = is_folded ? base_.tip().entries : head_->delta().tip.entries;
        }
        SANQUAN_TRY_ASSIGN(const auto ended, base_.environment().tombstones->first_after(key, at_));
        if (ended && ended->position < entries) {
            place = ended;
        }
        return place ? place->offset : kNoOffset;
    }

    Result<std::optional<Bytes>> walk_back(ByteView key, Trail& trail) const {
        while (!trail.empty() && trail.back().height <= at_) {
            trail.pop_back();
        }
        std::uint64_t offset = kNoOffset;
        if (trail.empty()) {
            SANQUAN_TRY_ASSIGN(offset, newest_offset(key));
        } else {
            offset = trail.back().offset;
            trail.pop_back();
        }
        while (offset != kNoOffset) {
            SANQUAN_TRY_ASSIGN(const auto owned, load_entry(base_.log(), offset));
            const LogEntry& entry = owned->entry;
            if (entry.head.key != key) {
                return fail(Code::kCorrupt, "the key index and the state log disagree");
            }
            trail.push_back({entry.head.height, offset});
            if (entry.head.kind == EntryKind::kValue && entry.head.since <= at_) {
                return std::optional(Bytes(entry.value));
            }
            const bool is_last = entry.head.height <= at_ || entry.head.previous == kNoPosition;
            offset = is_last ? kNoOffset : entry.previous_offset;
        }
        return std::optional<Bytes>();
    }

    std::shared_ptr<const StateVersion> head_;
    const StateBase& base_;
    Height at_;
    std::shared_ptr<Trails> trails_;
    std::shared_ptr<const Height> first_;  // held, so that the log stays
};

}  // namespace

StateReplay make_state_replay(std::function<std::shared_ptr<const StateVersion>()> head) {
    return [head = std::move(head), trails = std::make_shared<Trails>(),
            last = Height{}](Height at) mutable -> Result<std::shared_ptr<const ReadView>> {
        auto version = head();
        const StateBase& base = *version->delta().base;
        auto first = base.history_from();
        if (at > version->height()) {
            return fail(Code::kNotFound,
                        "this node has not reached block " + std::to_string(at.value));
        }
        if (base.environment().tombstones == nullptr || at < *first) {
            return fail(Code::kHistoryPruned, "this node lacks the state after block " +
                                                  std::to_string(at.value) +
                                                  "; ask a node with the whole history");
        }
        if (at < last || at.next() >= version->height()) {
            trails = std::make_shared<Trails>();
        }
        last = at;
        return std::make_shared<const ReplayView>(std::move(version), at, trails, std::move(first));
    };
}

}  // namespace sanquan::node
