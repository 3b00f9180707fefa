// A map in which a rule remembers earlier trades. It reads a saved entry when the rule first asks for it, so neither the time of
// a restart nor the node's memory grows with the market. Pure.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "ledger/base/bytes.h"
#include "node/reports/journal/row_coder.h"

namespace sanquan::alerts {

// Raise it whenever a rule, what it remembers, or the order of the maps changes. Nodes then work out their alerts again.
constexpr ByteView kMemoryVersion = "1";

// An empty value stands for an entry that is absent.
using EntryVisitor = std::function<void(ByteView key, ByteView value)>;

// The saved entries. A read that fails finds nothing, so the owner must then discard the detector and its newest alerts.
class SavedMemory {
  public:
    virtual ~SavedMemory() = default;
    virtual Bytes get(ByteView key) = 0;
    virtual void scan(ByteView prefix, const EntryVisitor& visit) = 0;
    virtual void report_damage() = 0;
};

class RememberedMap {
  public:
    virtual ~RememberedMap() = default;
    // Drops the entries in memory, and continues with those that `saved` has under `prefix`.
    virtual void resume(SavedMemory& saved, Bytes prefix) = 0;
    virtual void list_changes(const EntryVisitor& visit) const = 0;
};
using RememberedMaps = std::vector<RememberedMap*>;

template <typename Key, typename Value>
class Remembered final : public RememberedMap {
  public:
    // Null if there is none.
    [[nodiscard]] const Value* find(const Key& key) const {
        const auto& value = load(key).value;
        return value ? &*value : nullptr;
    }
    [[nodiscard]] bool contains(const Key& key) const { return find(key) != nullptr; }
    // The value for changing, which is `first` if there was none.
    Value& find_or_add(const Key& key, const Value& first) {
        Entry& entry = load(key);
        entry.is_changed = true;
        return entry.value ? *entry.value : entry.value.emplace(first);
    }
    Value& operator[](const Key& key) { return find_or_add(key, Value{}); }
    void put(const Key& key, const Value& value) { entries_[key] = {value, true}; }
    void erase(const Key& key) { entries_[key] = {std::nullopt, true}; }

    void erase_if(const std::function<bool(const Value&)>& is_stale) {
        for (auto& [key, entry] : entries_) {
            if (entry.value && is_stale(*entry.value)) {
                entry = {std::nullopt, true};
            }
        }
        if (saved_ == nullptr) {
            return;
        }
        saved_->scan(prefix_, [&](ByteView packed_key, ByteView packed_value) {
            const auto key = read<Key>(packed_key.substr(prefix_.size()));
            if (key && !entries_.contains(*key)) {
                if (const auto value = read<Value>(packed_value); value && is_stale(*value)) {
                    erase(*key);
                }
            }
        });
    }

    void resume(SavedMemory& saved, Bytes prefix) override {
        saved_ = &saved;
        prefix_ = std::move(prefix);
        entries_.clear();
    }
    void list_changes(const EntryVisitor& visit) const override {
        for (const auto& [key, entry] : entries_) {
            if (entry.is_changed) {
                visit(prefix_ + journal::pack(key),
                      entry.value ? journal::pack(*entry.value) : Bytes());
            }
        }
    }

  private:
    struct Entry {
        std::optional<Value> value;
        bool is_changed = false;
    };

    Entry& load(const Key& key) const {
        const auto [entry, is_new] = entries_.try_emplace(key);
        if (is_new && saved_ != nullptr) {
            if (const Bytes bytes = saved_->get(prefix_ + journal::pack(key)); !bytes.empty()) {
                entry->second.value = read<Value>(bytes);
            }
        }
        return entry->second;
    }
    template <typename Part>
    std::optional<Part> read(ByteView bytes) const {
        auto part = journal::unpack<Part>(bytes);
        if (!part) {
            saved_->report_damage();
        }
        return part;
    }

    SavedMemory* saved_ = nullptr;
    Bytes prefix_;
    mutable std::map<Key, Entry> entries_;
};

}  // namespace sanquan::alerts
