#include "ledger/state/overlay.h"

#include <algorithm>
#include <cstring>

#include "ledger/base/assert.h"
#include "ledger/base/limits.h"

namespace sanquan {
namespace {

// A hash of the first four letters, which mostly tell a record's type.
std::size_t type_hash(ByteView key) {
    std::uint32_t letters = 0;
    if (key.size() >= sizeof letters) {
        std::memcpy(&letters, key.data(), sizeof letters);
    }
    return (letters * 0x9E37'79B1U) >> 24U;
}

}  // namespace

const Overlay::Slot* Overlay::find_written(ByteView key) const {
    if (!written_types_[type_hash(key)]) {
        return nullptr;
    }
    const std::uint32_t number = keys_.find(key);
    return number != KeyNumbers::kAbsent && slots_[number].is_written ? &slots_[number] : nullptr;
}

const SharedValue& Overlay::in_parent(const Slot& slot) const {
    if (!slot.in_parent) {
        slot.in_parent = parent_.share(slot.entry->first);
    }
    return *slot.in_parent;
}

std::optional<Bytes> Overlay::get(ByteView key) const {
    const Slot* slot = find_written(key);
    return slot == nullptr ? parent_.get(key) : bytes_in(slot->value);
}

SharedValue Overlay::share(ByteView key) const {
    const Slot* slot = find_written(key);
    return slot == nullptr ? parent_.share(key) : slot->value;
}

void Overlay::put(ByteView key, Bytes value) { write(key, value_from(std::move(value))); }

void Overlay::erase(ByteView key) { write(key, nullptr); }

void Overlay::write(ByteView key, SharedValue value) {
    SANQUAN_ASSERT(!key.empty() && key.size() <= limits::kStateKeyBytesMax);
    SANQUAN_ASSERT(!value || value->bytes().size() <= limits::kStateValueBytesMax);
    const std::uint32_t number = keys_.add(key);
    Slot& slot = number < slots_.size() ? slots_[number] : slots_.emplace_back();
    if (!savepoints_.empty()) {
        journal_.push_back({number, slot.is_written, std::move(slot.value)});
    }
    if (!slot.is_written) {
        slot.entry = writes_.emplace(key, std::nullopt).first;
        slot.is_written = true;
        slot.is_watched = std::ranges::any_of(watched_, [&](ByteView prefix) {
            return key.front() == prefix.front() && key.starts_with(prefix);
        });
        written_types_[type_hash(key)] = true;
    }
    watched_edits_ += slot.is_watched ? 1U : 0U;
    set(slot, std::move(value));
}

void Overlay::set(Slot& slot, SharedValue value) {
    if (value) {
        slot.entry->second = value->bytes();
    } else {
        slot.entry->second.reset();
    }
    slot.value = std::move(value);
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
        Slot& slot = slots_[undo.slot];
        watched_edits_ += slot.is_watched ? 1U : 0U;
        if (undo.was_written) {
            set(slot, std::move(undo.value));
        } else {
            writes_.erase(slot.entry);
            slot = {};
        }
    }
    savepoints_.pop_back();
}

Changes Overlay::changes() const {
    Changes changes;
    if (savepoints_.empty()) {
        changes.reserve(writes_.size());
        for (const auto& [key, value] : writes_) {
            const Slot& slot = slots_[keys_.find(key)];
            changes.push_back({key, in_parent(slot), slot.value});
        }
        return changes;
    }
    // A key's first entry in the journal holds the value that it had at begin().
    std::vector<std::pair<ByteView, std::size_t>> sorted;
    sorted.reserve(journal_.size() - savepoints_.back());
    for (std::size_t i = savepoints_.back(); i < journal_.size(); ++i) {
        sorted.emplace_back(slots_[journal_[i].slot].entry->first, i);
    }
    std::sort(sorted.begin(), sorted.end());
    changes.reserve(sorted.size());
    for (const auto& [key, index] : sorted) {
        if (changes.empty() || changes.back().key != key) {
            const Undo& undo = journal_[index];
            const Slot& slot = slots_[undo.slot];
            changes.push_back({key, undo.was_written ? undo.value : in_parent(slot), slot.value});
        }
    }
    return changes;
}

SharedValue Overlay::value_at(Position position, ByteView key) const {
    const Slot* slot = find_written(key);
    if (slot == nullptr) {
        return parent_.share(key);
    }
    for (const Undo& undo : std::span(journal_).subspan(position)) {
        if (&slots_[undo.slot] == slot) {
            return undo.was_written ? undo.value : in_parent(*slot);
        }
    }
    return slot->value;
}

std::vector<ByteView> Overlay::unchecked_keys(Position position) const {
    std::vector<ByteView> keys;
    keys.reserve(journal_.size() - position);
    for (const Undo& undo : std::span(journal_).subspan(position)) {
        if (!undo.is_checked) {
            keys.emplace_back(slots_[undo.slot].entry->first);
        }
    }
    return keys;
}

void Overlay::check_off(Position position) {
    for (Undo& undo : std::span(journal_).subspan(position)) {
        undo.is_checked = true;
    }
}

void Overlay::watch(std::span<const ByteView> prefixes) {
    SANQUAN_ASSERT(slots_.empty() && watched_.empty());
    watched_ = prefixes;
}

}  // namespace sanquan
