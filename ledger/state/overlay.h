// Overlay: writes on top of a ReadView, with nested savepoints for transactions and operations.
//
// The executor makes one per block; contracts read and write it; its writes() become the block's
// state change. A rollback costs what was written since its begin(). Deterministic and
// single-threaded; the parent must outlive it.
#pragma once

#include <bitset>
#include <cstdint>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "ledger/state/key_numbers.h"
#include "ledger/state/read_view.h"

namespace sanquan {

// A written key. The two values may be equal. `key` is valid until the write is rolled back.
struct KeyChange {
    ByteView key;
    SharedValue before;
    SharedValue after;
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

    // Everything written and not rolled back, with its present value.
    [[nodiscard]] const StateWrites& writes() const { return writes_; }
    [[nodiscard]] StateWrites take_writes() && { return std::move(writes_); }
    // What was written since the innermost begin() (everything when none is open).
    [[nodiscard]] Changes changes() const;

    // A place in the writes. It is valid while the savepoint that was innermost at the time stays open.
    using Position = std::size_t;
    [[nodiscard]] Position position() const { return journal_.size(); }
    [[nodiscard]] SharedValue value_at(Position position, ByteView key) const;
    // The key of each write since `position`, in order, unless it was made in a stretch that was checked off.
    [[nodiscard]] std::vector<ByteView> unchecked_keys(Position position) const;
    void check_off(Position position);

    // Counts the writes and rollbacks of keys with these prefixes. Call it once, before the first write.
    void watch(std::span<const ByteView> prefixes);
    // While this number stays the same, so does every watched key.
    [[nodiscard]] std::uint64_t watched_edits() const { return watched_edits_; }

  private:
    // A key that was ever written.
    struct Slot {
        bool is_written = false;  // false after a rollback
        bool is_watched = false;
        StateWrites::iterator entry;
        SharedValue value;
        mutable std::optional<SharedValue> in_parent;  // read on first use
    };
    struct Undo {
        std::uint32_t slot = 0;
        bool was_written = false;  // false: the key was not in writes_
        SharedValue value;
        bool is_checked = false;
    };
    [[nodiscard]] const Slot* find_written(ByteView key) const;
    [[nodiscard]] const SharedValue& in_parent(const Slot& slot) const;
    static void set(Slot& slot, SharedValue value);

    const ReadView& parent_;
    StateWrites writes_;  // keeps the order; only a key's first write searches it
    // A block writes few types of record, so most reads end here.
    std::bitset<256> written_types_;
    KeyNumbers keys_;
    std::vector<Slot> slots_;              // by the key's number
    std::vector<Undo> journal_;            // only while a savepoint is open
    std::vector<std::size_t> savepoints_;  // journal lengths
    std::span<const ByteView> watched_;
    std::uint64_t watched_edits_ = 0;
};

}  // namespace sanquan
