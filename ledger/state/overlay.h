// Overlay: writes on top of a ReadView, with nested savepoints for transactions and operations.
//
// The executor makes one per block; contracts read and write it; its changes() become the block's
// state change. A rollback costs what was written since its begin(). Deterministic and
// single-threaded; the parent must outlive it.
#pragma once

#include <array>
#include <bitset>
#include <cstdint>
#include <deque>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "ledger/state/by_key.h"
#include "ledger/state/read_view.h"

namespace sanquan {

// A written key. The two values may be equal. `key` is valid while the overlay lives.
struct KeyChange {
    KeyChange(ByteView whole, SharedValue was, SharedValue is, StateTable of)
        : key(whole), before(std::move(was)), after(std::move(is)), table(of) {}

    [[nodiscard]] RecordKey record_key() const {
        return {table, key.substr(prefix_of(table).size())};
    }

    ByteView key;
    SharedValue before;
    SharedValue after;
    StateTable table;
};
using Changes = std::vector<KeyChange>;  // by key

class Overlay final : public ReadView {
  public:
    explicit Overlay(const ReadView& parent) : parent_(parent) {}
    Overlay(const Overlay&) = delete;
    Overlay& operator=(const Overlay&) = delete;
    ~Overlay() override = default;

    [[nodiscard]] std::optional<Bytes> get(ByteView key) const override;
    [[nodiscard]] SharedValue share(ByteView key) const override;
    [[nodiscard]] SharedValue look_up(RecordKey key) const override;
    [[nodiscard]] bool lacks(StateTable table) const override;
    // Sets `key`; key and value must keep the limits of read_view.h (asserted: contracts check
    // input before).
    void put(ByteView key, Bytes value);
    // Deletes `key`; deleting an absent key is allowed.
    void erase(ByteView key);
    // Either of the two: a null value deletes.
    void write(ByteView key, SharedValue value);

    // Opens a savepoint inside the innermost open one.
    void begin();
    // Keeps what was written since the innermost begin() and closes it.
    void commit();
    // Undoes what was written since the innermost begin() and closes it.
    void rollback();
    [[nodiscard]] std::size_t depth() const { return savepoints_.size(); }

    // Everything written and not rolled back, with its present value. Later writes show only after the next call.
    [[nodiscard]] const StateWrites& writes() const;
    [[nodiscard]] bool has_written(StateTable table) const {
        return written_[number_of(table)] > 0;
    }
    // What was written since the innermost begin() (everything when none is open).
    [[nodiscard]] Changes changes() const;

    // A place in the writes. It is valid while the savepoint that was innermost at the time stays open.
    using Position = std::size_t;
    [[nodiscard]] Position position() const { return journal_.size(); }
    [[nodiscard]] SharedValue value_at(Position position, RecordKey key) const;
    // The keys written since `position`, each once and in order, but for writes in a stretch that was checked off.
    [[nodiscard]] std::vector<RecordKey> unchecked_keys(Position position) const;
    void check_off(Position position);

    // Counts the writes and rollbacks of keys in these tables. Call it once.
    void watch(std::span<const StateTable> tables);
    // While this number stays the same, so does every watched key.
    [[nodiscard]] std::uint64_t watched_edits() const { return watched_edits_; }

  private:
    // A key that was ever written.
    struct Slot {
        Bytes key;
        std::uint64_t leading = 0;  // of the key's bytes, which mostly decide its order
        StateTable table = StateTable::kNone;
        bool is_written = false;        // false after a rollback
        mutable bool is_stale = false;  // in writes_
        std::uint64_t visit = 0;        // the last walk over the journal that met it
        SharedValue value;
        mutable std::optional<SharedValue> in_parent;  // read on first use

        [[nodiscard]] RecordKey record_key() const {
            return {table, ByteView(key).substr(prefix_of(table).size())};
        }
    };
    struct Undo {
        Slot* slot = nullptr;
        bool was_written = false;
        SharedValue value;
        bool is_checked = false;
    };
    [[nodiscard]] const Slot* find_written(RecordKey key) const;
    [[nodiscard]] const SharedValue& in_parent(const Slot& slot) const;
    void set(Slot& slot, bool is_written, SharedValue value);

    const ReadView& parent_;
    std::deque<Slot> slots_;
    ByKey<Slot*> by_key_;
    std::array<std::uint32_t, kStateTables> written_{};  // keys in each table
    std::vector<Undo> journal_;                          // only while a savepoint is open
    std::vector<std::size_t> savepoints_;                // journal lengths
    mutable std::uint64_t visits_ = 0;
    std::bitset<kStateTables> watched_;
    std::uint64_t watched_edits_ = 0;
    // A block does not pay for keeping its writes in order. These two begin with the first call of writes().
    mutable std::optional<StateWrites> writes_;
    mutable std::vector<const Slot*> stale_;
};

}  // namespace sanquan
