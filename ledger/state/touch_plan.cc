#include "ledger/state/touch_plan.h"

#include <utility>

#include "ledger/base/assert.h"
#include "ledger/base/limits.h"
#include "ledger/state/chain_cursor.h"

namespace sanquan {

ByteView TouchPlan::keep(Bytes bytes) { return kept_.emplace_back(std::move(bytes)); }

Status TouchPlan::make(const StateWrites& writes) {
    touches_.reserve(2 * writes.size());  // each write relinks at most one key, so none ever moves
    ChainCursor cursor(parent_);
    bool is_first = true;
    ByteView next;                 // the parent's first key above the last write; empty: none
    Touch* predecessor = nullptr;  // of this write after the block, if it has been touched
    for (auto write = writes.begin(); write != writes.end();) {
        const auto& [key, value] = *write++;
        SANQUAN_ASSERT(!key.empty() && key.size() <= limits::kStateKeyBytesMax);
        SANQUAN_ASSERT(!value || value->size() <= limits::kStateValueBytesMax);
        std::optional<StatePlaceInLog> old;
        // A key below `next` falls into the same gap as the last one, and needs no search.
        if (std::exchange(is_first, false) || (!next.empty() && key >= next)) {
            predecessor = key == next ? predecessor : nullptr;
            old = cursor.seek(key);
            next = cursor.after();
            const bool is_written = write != writes.end() && write->first == next;
            next = is_written ? ByteView(write->first) : keep(Bytes(next));
        }
        if (predecessor == nullptr && old.has_value() != value.has_value()) {
            SANQUAN_TRY(add_relink(cursor.before()));
            predecessor = &touches_.back();
        }
        if (predecessor != nullptr) {
            predecessor->next_key = value ? ByteView(key) : next;
        }
        if (value) {
            touches_.push_back({TouchAct::kWrite, key, *value, {}, next, old});
            predecessor = &touches_.back();
        } else if (old) {
            touches_.push_back({TouchAct::kDelete, key, {}, {}, {}, old});
        }
    }
    return {};
}

Status TouchPlan::add_relink(const IndexChange& current) {
    const StateBase& base = parent_.base();
    const ByteView bytes = parent_.in_memory(current.place.offset);
    SANQUAN_TRY_ASSIGN(StoredValue stored,
                       bytes.empty()
                           ? base.entry_cache().load(base.log(), current.key, current.place.offset)
                           : parse_stored_value(bytes, current.key));
    touches_.push_back({TouchAct::kRelink, keep(Bytes(current.key)), keep(std::move(stored.value)),
                        stored.since, ByteView(), current.place});
    return {};
}

}  // namespace sanquan
