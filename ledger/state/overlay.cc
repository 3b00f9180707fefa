#include "ledger/state/overlay.h"

#include <algorithm>

#include "ledger/base/assert.h"
#include "ledger/base/limits.h"

namespace sanquan {
namespace {

// The first eight bytes as a number that sorts as they do.
std::uint64_t leading_bytes(ByteView key) {
    std::uint64_t number = 0;
#pragma GCC unroll 8
    for (std::size_t at = 0; at < sizeof number; ++at) {
        number = number << 8U | (at < key.size() ? static_cast<std::uint8_t>(key[at]) : 0U);
    }
    return number;
}

}  // namespace

inline const Overlay::Slot* Overlay::find_written(RecordKey key) const {
    Slot* const* slot = by_key_.find(key);
    return slot != nullptr && (*slot)->is_written ? *slot : nullptr;
}

const SharedValue& Overlay::in_parent(const Slot& slot) const {
    if (!slot.in_parent) {
        slot.in_parent = parent_.look_up(slot.record_key());
    }
    return *slot.in_parent;
}

std::optional<Bytes> Overlay::get(ByteView key) const {
    const Slot* slot = find_written(split_key(key));
    return slot == nullptr ? parent_.get(key) : bytes_in(slot->value);
}

SharedValue Overlay::share(ByteView key) const { return look_up(split_key(key)); }

SharedValue Overlay::look_up(RecordKey key) const {
    const Slot* slot = find_written(key);
    return slot == nullptr ? parent_.look_up(key) : slot->value;
}

bool Overlay::lacks(StateTable table) const { return !has_written(table) && parent_.lacks(table); }

void Overlay::put(ByteView key, Bytes value) {
    write(key, std::make_shared<const StateValue>(std::move(value)));
}

void Overlay::erase(ByteView key) { write(key, nullptr); }

void Overlay::write(ByteView key, SharedValue value) {
    SANQUAN_ASSERT(!key.empty() && key.size() <= limits::kStateKeyBytesMax);
    SANQUAN_ASSERT(!value || value->bytes().size() <= limits::kStateValueBytesMax);
    const RecordKey split = split_key(key);
    Slot*& slot = by_key_[split];
    if (slot == nullptr) {
        slot = &slots_.emplace_back();
        slot->key = key;
        slot->leading = leading_bytes(key);
        slot->table = split.table;
    }
    if (!savepoints_.empty()) {
        journal_.push_back({slot, slot->is_written, std::move(slot->value)});
    }
    set(*slot, /*is_written=*/true, std::move(value));
}

void Overlay::set(Slot& slot, bool is_written, SharedValue value) {
    const std::size_t table = number_of(slot.table);
    written_[table] = written_[table] - (slot.is_written ? 1 : 0) + (is_written ? 1 : 0);
    watched_edits_ += watched_[table] ? 1U : 0U;
    slot.is_written = is_written;
    slot.value = std::move(value);
    if (writes_ && !std::exchange(slot.is_stale, true)) {
        stale_.push_back(&slot);
    }
}

void Overlay::begin() { savepoints_.push_back(journal_.size()); }

void Overlay::commit() {
    SANQUAN_ASSERT(!savepoints_.empty());
    savepoints_.pop_back();
    if (savepoints_.empty()) {
        journal_.clear();
    }
}

void Overlay::rollback() {
    SANQUAN_ASSERT(!savepoints_.empty());
    for (; journal_.size() > savepoints_.back(); journal_.pop_back()) {
        Undo& undo = journal_.back();
        set(*undo.slot, undo.was_written, std::move(undo.value));
        if (!undo.was_written) {
            undo.slot->in_parent.reset();
        }
    }
    savepoints_.pop_back();
}

const StateWrites& Overlay::writes() const {
    const auto enter = [&](const Slot& slot) {
        slot.is_stale = false;
        if (slot.is_written) {
            writes_->insert_or_assign(slot.key, bytes_in(slot.value));
        } else {
            writes_->erase(slot.key);
        }
    };
    if (!writes_) {
        writes_.emplace();
        std::ranges::for_each(slots_, enter);
    }
    for (const Slot* slot : std::exchange(stale_, {})) {
        enter(*slot);
    }
    return *writes_;
}

Changes Overlay::changes() const {
    struct Entry {
        std::uint64_t leading;
        const Slot* slot;
        const Undo* first;  // holds the value that the key had at begin(); null without a savepoint
    };
    std::vector<Entry> entries;
    if (savepoints_.empty()) {
        entries.reserve(slots_.size());
        for (const Slot& slot : slots_) {
            if (slot.is_written) {
                entries.push_back({slot.leading, &slot, nullptr});
            }
        }
    } else {
        entries.reserve(journal_.size() - savepoints_.back());
        const std::uint64_t visit = ++visits_;
        for (const Undo& undo : std::span(journal_).subspan(savepoints_.back())) {
            if (std::exchange(undo.slot->visit, visit) != visit) {
                entries.push_back({undo.slot->leading, undo.slot, &undo});
            }
        }
    }
    std::sort(entries.begin(), entries.end(), [](const Entry& a, const Entry& b) {
        return a.leading != b.leading ? a.leading < b.leading : a.slot->key < b.slot->key;
    });
    Changes changes;
    changes.reserve(entries.size());
    for (const auto& [leading, slot, first] : entries) {
        changes.emplace_back(
            slot->key, first != nullptr && first->was_written ? first->value : in_parent(*slot),
            slot->value, slot->table);
    }
    return changes;
}

SharedValue Overlay::value_at(Position position, RecordKey key) const {
    const Slot* slot = find_written(key);
    if (slot == nullptr) {
        return parent_.look_up(key);
    }
    for (const Undo& undo : std::span(journal_).subspan(position)) {
        if (undo.slot == slot) {
            return undo.was_written ? undo.value : in_parent(*slot);
        }
    }
    return slot->value;
}

std::vector<RecordKey> Overlay::unchecked_keys(Position position) const {
    std::vector<RecordKey> keys;
    keys.reserve(journal_.size() - position);
    const std::uint64_t visit = ++visits_;
    for (const Undo& undo : std::span(journal_).subspan(position)) {
        if (!undo.is_checked && std::exchange(undo.slot->visit, visit) != visit) {
            keys.push_back(undo.slot->record_key());
        }
    }
    return keys;
}

void Overlay::check_off(Position position) {
    for (Undo& undo : std::span(journal_).subspan(position)) {
        undo.is_checked = true;
    }
}

void Overlay::watch(std::span<const StateTable> tables) {
    SANQUAN_ASSERT(watched_.none());
    for (const StateTable table : tables) {
        watched_.set(number_of(table));
    }
}

}  // namespace sanquan
